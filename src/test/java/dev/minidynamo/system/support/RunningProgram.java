package dev.minidynamo.system.support;

import java.io.IOException;

/**
 * A server or command that a test has started: a {@link RealProcess}, or one of {@link
 * HostedProgram}.
 */
public interface RunningProgram {

    boolean isAlive();

    /** Waits for the end, and returns the exit status. */
    int exitStatus();

    /** Ends it as SIGKILL does, and waits for the end. */
    void kill();

    /** Ends it as SIGTERM does, and waits for the end. */
    void terminate();

    /** Pauses or resumes a node, as SIGSTOP and SIGCONT do. */
    void setPaused(boolean paused) throws IOException;

    /** Whether a node that this dashboard has started exists, paused or not. */
    boolean hasNode(String id);
}
