package dev.minidynamo.server.log;

/** Limits the log lines about one subject: a few at once, and then one a minute. */
final class LineLimiter {
    private static final long INTERVAL_MILLIS = 60_000;

    private final int burst;

    /** The time from which a whole burst is allowed again. */
    private long restedAtMillis = Long.MIN_VALUE;

    LineLimiter(int burst) {
        this.burst = burst;
    }

    /** Counts a line and returns true, or returns false if the line has to wait. */
    boolean tryAcquire(long nowMillis) {
        long next = Math.max(restedAtMillis, nowMillis) + INTERVAL_MILLIS;
        if (next - nowMillis > burst * INTERVAL_MILLIS) {
            return false;
        }
        restedAtMillis = next;
        return true;
    }
}
