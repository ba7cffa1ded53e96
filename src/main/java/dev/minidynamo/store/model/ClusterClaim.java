package dev.minidynamo.store.model;

import org.jspecify.annotations.Nullable;

/**
 * What a node says about its cluster. A node that knows of no id has no claim.
 *
 * @param drawnFrom the id that the folders had, while the id of a copied cluster is {@link
 *     Status#NEW}; otherwise null
 */
public record ClusterClaim(ClusterId id, Status status, @Nullable ClusterId drawnFrom) {

    /** How a node has its id. The order is part of the format of {@code kv/origin}. */
    public enum Status {
        /** The node belongs to the cluster with this id. */
        HELD,
        /** Like {@link #HELD}, but the id was just drawn, and some members may still lack it. */
        NEW,
        /** The node's folder is a copy of a folder with this id. */
        COPIED
    }

    public ClusterClaim(ClusterId id, Status status) {
        this(id, status, null);
    }

    public boolean isCopied() {
        return status == Status.COPIED;
    }

    public ClusterClaim with(Status other) {
        return new ClusterClaim(id, other);
    }

    /** Whether both claims are known, and cannot belong to the same cluster. */
    public static boolean differ(@Nullable ClusterClaim one, @Nullable ClusterClaim other) {
        return one != null
                && other != null
                && !one.id.equals(other.id)
                && !one.isDrawnFor(other)
                && !other.isDrawnFor(one);
    }

    private boolean isDrawnFor(ClusterClaim copy) {
        return copy.isCopied() && copy.id.equals(drawnFrom);
    }
}
