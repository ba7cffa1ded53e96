package dev.minidynamo.store.ports;

public interface Clock {

    long NANOS_PER_MILLI = 1_000_000;

    /**
     * Returns the wall-clock time in milliseconds since 1970, which may jump in either direction.
     */
    long wallMillis();

    /** Returns the elapsed time in nanoseconds from an arbitrary origin; never goes back. */
    long monotonicNanos();

    default long monotonicMillis() {
        return monotonicNanos() / NANOS_PER_MILLI;
    }
}
