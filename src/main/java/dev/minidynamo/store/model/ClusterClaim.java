package dev.minidynamo.store.model;

import org.jspecify.annotations.Nullable;

/** What a node says about its cluster. A node that knows of no id has no claim. */
public record ClusterClaim(ClusterId id, Status status) {

    /** How a node has its id. The order is part of the format of {@code kv/origin}. */
    public enum Status {
        /** The node belongs to the cluster with this id. */
        HELD,
        /** Like {@link #HELD}, but the id was just drawn, and some members may still lack it. */
        NEW,
        /** The node's folder is a copy. Only the family of the id counts. */
        COPIED
    }

    public boolean isCopied() {
        return status == Status.COPIED;
    }

    public ClusterClaim with(Status other) {
        return new ClusterClaim(id, other);
    }

    /** Whether both claims are known, and cannot belong to the same cluster. */
    public static boolean differ(@Nullable ClusterClaim one, @Nullable ClusterClaim other) {
        if (one == null || other == null) {
            return false;
        }
        boolean onlyFamiliesCount = one.isCopied() || other.isCopied();
        return onlyFamiliesCount ? one.id.family() != other.id.family() : !one.id.equals(other.id);
    }
}
