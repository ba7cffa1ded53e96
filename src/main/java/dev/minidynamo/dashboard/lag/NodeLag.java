package dev.minidynamo.dashboard.lag;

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
        /** It comes from the hints for the node, or from its share of the ring. */
        ESTIMATE,
        /** It counts only the rows of the table. */
        LOWER_BOUND
    }

    /** Whether the node may lack keys, although none is known. */
    public boolean isUnknown() {
        return accuracy == Accuracy.LOWER_BOUND && keys == 0;
    }

    /** Whether the table shows that the node lacks writes, while no hint says how many. */
    public boolean lacksUncountedWrites() {
        return !behind && keys > 0;
    }

    /** Returns a text such as "57 % caught up", or an empty text if the share is unknown. */
    public String progress() {
        return percent == null ? "" : percent + " % caught up";
    }
}
