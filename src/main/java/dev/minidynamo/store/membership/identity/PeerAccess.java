package dev.minidynamo.store.membership.identity;

import dev.minidynamo.store.model.ClusterClaim;

import org.jspecify.annotations.Nullable;

/** Which requests of a peer a node carries out, given what both say about their clusters. */
public enum PeerAccess {
    /** Both belong to one cluster, or are founding one. */
    ALL,
    /** Both wait for an id. They exchange heartbeats and rings, so that they find their founder. */
    GOSSIP,
    /**
     * The peer waits for an id. It gets heartbeats and the ring, but its own ring is not adopted.
     */
    LOOK,
    /** The peer belongs to another cluster, or this node does not know whether it does. */
    NONE;

    /**
     * @param isWaiting see {@link ClusterIdentity#isWaiting}
     */
    static PeerAccess of(
            @Nullable ClusterClaim own, boolean isWaiting, @Nullable ClusterClaim theirs) {
        if (own == null) {
            return theirs != null ? NONE : isWaiting ? GOSSIP : ALL;
        }
        if (ClusterClaim.differ(own, theirs)) {
            return NONE;
        }
        if (own.isCopied()) {
            return theirs != null && theirs.isCopied() ? GOSSIP : NONE;
        }
        if (theirs == null) {
            // A member of a new cluster may have sent the request just before it learned the id.
            return own.status() == ClusterClaim.Status.NEW ? ALL : LOOK;
        }
        return theirs.isCopied() ? LOOK : ALL;
    }

    /** Whether this node uses what the peer says about its ring, its clock and its removals. */
    public boolean isMutual() {
        return this == ALL || this == GOSSIP;
    }
}
