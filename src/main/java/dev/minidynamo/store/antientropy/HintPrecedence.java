package dev.minidynamo.store.antientropy;

import org.jspecify.annotations.Nullable;

/**
 * Lets comparisons wait while many hints arrive, because they would fetch the same writes a second
 * time. Hints that stop arriving hold nothing up, and endless ones delay a comparison by at most
 * two minutes (P4).
 */
final class HintPrecedence {

    /** Fetching fewer writes twice costs little. */
    static final int MIN_HINTS = 256;

    /** Longer than the timeout of a hint and the pause before its repetition. */
    static final long MAX_GAP_MILLIS = 3_000;

    /** Enough for all hints that a node may keep for another one. */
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
