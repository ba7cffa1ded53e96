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

    /** Enough hints to share one batch and one sync on the target. */
    private static final int MIN_SIZE = 64;

    /** Bounds the time for which clients wait behind a window. */
    private static final int MAX_SIZE = 256;

    /** The growth of the window after a quick answer. */
    private static final int STEP = 32;

    /** An idle target stores a window faster than this. */
    private static final long SLOW_MILLIS = 20;

    /** Leaves even a fast target time for its clients. */
    private static final long MAX_PER_SECOND = 10_000;

    /** The first pause after a window that has failed completely; it doubles each time. */
    private static final long MIN_PAUSE_MILLIS = 100;

    /** The longest time until a target that refused hints gets the next ones. */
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
    long onWindowEnded(int completed, boolean needsRetry, long elapsedMillis) {
        if (needsRetry && completed == 0) {
            size = MIN_SIZE;
            pauseMillis = Math.clamp(pauseMillis * 2, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            return pauseMillis;
        }
        pauseMillis = 0;
        boolean slow = needsRetry || elapsedMillis > SLOW_MILLIS;
        if (slow) {
            size = Math.max(MIN_SIZE, size / 2);
        } else if (completed >= size) {
            size = Math.min(MAX_SIZE, size + STEP);
        }
        long pace = completed * 1_000L / MAX_PER_SECOND - elapsedMillis;
        return Math.max(pace, slow ? Math.min(elapsedMillis / 2, MIN_PAUSE_MILLIS) : 0);
    }

    /** Resets the pause, which grows with each failure. Called when the target has just come up. */
    void reset() {
        pauseMillis = 0;
    }
}
