package dev.minidynamo.teaching.simulator;

/** Thrown to abort the current task of a simulated process when the process dies. */
public final class SimCrashError extends Error {

    private static final long serialVersionUID = 1L;

    public SimCrashError(String where) {
        super(where, null, false, false);
    }
}
