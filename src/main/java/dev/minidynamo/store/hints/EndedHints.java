package dev.minidynamo.store.hints;

/**
 * Counts the stored hints for one target that have ended, by the way in which they ended. Hints
 * that were refused, or replaced by a newer hint for the same key, are not counted.
 *
 * @param dropped on request, because they were damaged, or because new keys needed their memory
 * @param takenOver moved to this node's own store, because the target has left the ring
 */
public record EndedHints(long delivered, long dropped, long expired, long takenOver) {

    public static final EndedHints NONE = new EndedHints(0, 0, 0, 0);

    static final EndedHints ONE_DELIVERED = new EndedHints(1, 0, 0, 0);
    static final EndedHints ONE_DROPPED = new EndedHints(0, 1, 0, 0);
    static final EndedHints ONE_EXPIRED = new EndedHints(0, 0, 1, 0);
    static final EndedHints ONE_TAKEN_OVER = new EndedHints(0, 0, 0, 1);

    EndedHints plus(EndedHints more) {
        return new EndedHints(
                delivered + more.delivered,
                dropped + more.dropped,
                expired + more.expired,
                takenOver + more.takenOver);
    }

    /** Returns the hints that have ended after an earlier count. */
    public EndedHints since(EndedHints earlier) {
        return new EndedHints(
                delivered - earlier.delivered,
                dropped - earlier.dropped,
                expired - earlier.expired,
                takenOver - earlier.takenOver);
    }
}
