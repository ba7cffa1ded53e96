package dev.minidynamo.process;

import java.util.Locale;

/** The state of a node's process, as its agent observes it. */
public enum ProcessState {
    /** The process runs, but has not answered a health check yet. */
    STARTING,
    /** The process runs and has answered a health check. */
    UP,
    /** The process is stopped by SIGSTOP and keeps its memory and connections. */
    PAUSED,
    /** The user killed the process; it stays down until the user restarts it. */
    KILLED,
    /**
     * The process ended unexpectedly. The agent restarts it after a delay, unless the node refused
     * to start, for example because of an invalid setting.
     */
    CRASHED,
    /** The agent has not started the process or has stopped it, or the node has left the ring. */
    STOPPED,
    /** The node does not answer, and no agent reports the state of its process. */
    UNKNOWN;

    /** Returns the state as a word for users. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean running() {
        return this == STARTING || this == UP || this == PAUSED;
    }
}
