package dev.minidynamo.store.hints;

/**
 * Decides the number of hints that are sent to a target at once (the window), and the pause before
 * the next ones.
 *
 * <p>The window grows slowly and shrinks fast, depending on how long the target takes to answer
 * (Chiu and Jain, 1989). So a node that has just returned, or is busy with clients, is not flooded.
 * In other stores, hints at full speed have made all requests ten times slower (scylladb issue
 * 7976).
 */
final class HintRateLimiter {

    private static final int MIN_SIZE = 64;
    private static final int MAX_SIZE = 256;
    private static final int STEP = 32;
    private static final long SLOW_MILLIS = 20;
    private static final long MAX_PER_SECOND = 10_000;
    private static final long MIN_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    private int size = MIN_SIZE;
    private long pauseMillis;

    int size() {
        return size;
    }

    /**
     * Records the result of one window, that is, of the hints that were sent together. Adjusts the
     * size of the next window, and returns how many milliseconds to pause before it.
     */
    long answered(int taken, boolean turnedAway, long elapsedMillis) {
        if (turnedAway && taken == 0) {
            size = MIN_SIZE;
            pauseMillis = Math.clamp(pauseMillis * 2, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            return pauseMillis;
        }
        pauseMillis = 0;
        boolean slow = turnedAway || elapsedMillis > SLOW_MILLIS;
        if (slow) {
            size = Math.max(MIN_SIZE, size / 2);
        } else if (taken >= size) {
            size = Math.min(MAX_SIZE, size + STEP);
        }
        long pace = taken * 1_000L / MAX_PER_SECOND - elapsedMillis;
        return Math.max(pace, slow ? Math.min(elapsedMillis / 2, MIN_PAUSE_MILLIS) : 0);
    }

    /** Resets the pause, which grows with each failure. Called when the target has just come up. */
    void reset() {
        pauseMillis = 0;
    }
}
