package dev.minidynamo.server.log;

/** Limits the log lines about one subject: a few at once, and then one a minute. */
final class LineLimiter {
    static final long INTERVAL_MILLIS = 60_000;

    /**
     * How many lines may be logged at once: enough for the beginnings and ends of three outages.
     */
    private static final int BURST_LINES = 6;

    /** The time from which all {@link #BURST_LINES} lines are allowed at once again. */
    private long restedAtMillis = Long.MIN_VALUE;

    /** Counts a line and returns true, or returns false if the line has to wait. */
    boolean tryAcquire(long nowMillis) {
        long next = Math.max(restedAtMillis, nowMillis) + INTERVAL_MILLIS;
        if (next - nowMillis > BURST_LINES * INTERVAL_MILLIS) {
            return false;
        }
        restedAtMillis = next;
        return true;
    }

    /** Whether all {@link #BURST_LINES} lines would be allowed at once now. */
    boolean isRested(long nowMillis) {
        return restedAtMillis <= nowMillis;
    }
}
