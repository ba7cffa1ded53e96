package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

/**
 * How far one node is behind the others.
 *
 * @param behind whether the node has missed writes or is catching up, even if it cannot get the
 *     writes now. A write that is under way does not count
 * @param keys the number of keys whose last write the node is known to lack
 * @param percent the share of its keys of which it has the current copy; null if unknown
 */
public record NodeLag(boolean behind, long keys, Accuracy accuracy, @Nullable Integer percent) {

    /** The word for a node that is receiving data which it lacks. */
    public static final String CATCHING_UP = "catching up";

    /** What the number of keys means. */
    public enum Accuracy {
        EXACT,
        /** The number is estimated from the hints for the node, or from its share of the ring. */
        ESTIMATE,
        /** The number includes only the keys that the table shows. */
        LOWER_BOUND
    }

    /**
     * Whether it is unknown if the node lacks keys: none is known to be missing, but the count is
     * not exact.
     */
    public boolean isUnknown() {
        return accuracy == Accuracy.LOWER_BOUND && keys == 0;
    }

    /**
     * Whether the table shows that the node lacks writes, although there are no hints from which to
     * estimate their number.
     */
    public boolean lacksUncountedWrites() {
        return !behind && keys > 0;
    }

    /** Returns a text such as "57 % caught up", or an empty text if the share is unknown. */
    public String progress() {
        return percent == null ? "" : percent + " % caught up";
    }
}
