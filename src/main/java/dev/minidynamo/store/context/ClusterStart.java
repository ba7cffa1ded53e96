package dev.minidynamo.store.context;

import org.jspecify.annotations.Nullable;

/** Says what a node that is empty, or has a copied or foreign folder, waits for at its start. */
public interface ClusterStart {

    /** The pause before a request is repeated during the start. */
    long RETRY_MILLIS = 100;

    /** The state of a node that belongs to a running cluster. */
    ClusterStart OVER =
            new ClusterStart() {
                @Override
                public boolean isUnderWay() {
                    return false;
                }

                @Override
                public @Nullable Obstacle refusal() {
                    return null;
                }

                @Override
                public @Nullable Obstacle obstacle() {
                    return null;
                }
            };

    /**
     * What keeps the cluster from starting, and what the operator can do about it. Both are parts
     * of a sentence, without a full stop.
     */
    record Obstacle(String why, String advice) {

        public String sentence() {
            return why + "; " + advice + ".";
        }
    }

    /** Whether this node, or a peer that is up, has yet to answer reads for the first time. */
    boolean isUnderWay();

    /** Returns what this node waits for before it may catch up, or null. */
    @Nullable Obstacle obstacle();

    /** Returns why this node serves no clients at all, or null if it serves them. */
    @Nullable Obstacle refusal();

    /** Whether a request that has failed, and has this much time left, should be repeated. */
    default boolean allowsRetry(long remainingMillis) {
        return isUnderWay() && remainingMillis > 2 * RETRY_MILLIS;
    }
}
