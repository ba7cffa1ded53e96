package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;

import java.io.IOException;

/**
 * Ends the node if the write of a small file fails again and again (P10). Unlike a log, such a file
 * is written whole, so a single failure does no harm. A full disk is no such failure (P9).
 */
public final class StateFileFailures {

    /** Lets a short disturbance pass. For the clock file, these are about five seconds. */
    private static final int MAX_FAILURES = 5;

    private final NodeEnvironment environment;
    private int failures;

    public StateFileFailures(NodeEnvironment environment) {
        this.environment = environment;
    }

    public void onWritten() {
        failures = 0;
    }

    public void onFailure(IOException failure) {
        if (!(failure instanceof DiskFullException) && ++failures == MAX_FAILURES) {
            environment
                    .fatal()
                    .accept(
                            "A file in the data folder cannot be written ("
                                    + failure.getMessage()
                                    + ").");
        }
    }
}
