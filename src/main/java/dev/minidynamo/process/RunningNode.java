package dev.minidynamo.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** One run of a node, from its start to its end. {@link NodeProcess} observes and controls it. */
public interface RunningNode {

    long pid();

    boolean isAlive();

    /** Waits for the end; returns false after the timeout, or if the thread is interrupted. */
    boolean awaitExit(Duration timeout);

    /** Returns the exit status of a node that has ended, once all its output has been passed on. */
    int exitStatus();

    /** Asks the node to stop in an orderly way. */
    void terminate();

    /** Ends the node without any orderly step. */
    void kill();

    /** Pauses or resumes the node. The effect may come a moment later. */
    void setPaused(boolean paused) throws IOException;

    /** Whether the node is paused. Empty if the system does not report this, as on macOS. */
    Optional<Boolean> isPaused();
}
