package dev.minidynamo.store.ports;

public interface Clock {

    /**
     * Returns the wall-clock time in milliseconds since 1970, which may jump in either direction.
     */
    long wallMillis();

    /** Returns the elapsed time in nanoseconds from an arbitrary origin; never goes back. */
    long monotonicNanos();
}
