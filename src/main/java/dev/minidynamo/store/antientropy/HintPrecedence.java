package dev.minidynamo.store.antientropy;

import org.jspecify.annotations.Nullable;

/**
 * Delays the comparisons of anti-entropy while many hints arrive, because the comparisons would
 * fetch the same writes a second time. The delay ends when the hints stop arriving, and after two
 * minutes at the latest (P4).
 */
final class HintPrecedence {

    /**
     * The number of hints in a row from which comparisons wait. With fewer hints, it costs little
     * to fetch their writes twice.
     */
    static final int MIN_HINTS = 256;

    /**
     * The longest gap between two hints that still count as arriving in a row. It is longer than
     * the timeout of a hint plus the pause before the hint is sent again.
     */
    static final long MAX_GAP_MILLIS = 3_000;

    /**
     * The longest time for which comparisons wait. It is enough to deliver all hints that one node
     * may keep for another.
     */
    static final long MAX_WAIT_MILLIS = 120_000;

    private long hintsInARow;
    private long lastHintMillis;
    private @Nullable Long waitingSinceMillis;

    void onHintStored(long nowMillis) {
        hintsInARow = nowMillis - lastHintMillis > MAX_GAP_MILLIS ? 1 : hintsInARow + 1;
        lastHintMillis = nowMillis;
    }

    /** Records that a comparison has fetched all that it found. */
    void onCompared() {
        waitingSinceMillis = null;
    }

    /**
     * Returns whether a round that is due may begin. If not, the wait counts from the first call.
     */
    boolean admitRound(long nowMillis) {
        if (hintsInARow < MIN_HINTS || nowMillis - lastHintMillis > MAX_GAP_MILLIS) {
            return true;
        }
        if (waitingSinceMillis == null) {
            waitingSinceMillis = nowMillis;
        }
        return nowMillis - waitingSinceMillis >= MAX_WAIT_MILLIS;
    }
}
