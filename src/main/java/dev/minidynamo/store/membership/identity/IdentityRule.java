package dev.minidynamo.store.membership.identity;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterClaim.Status;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides from whom a node takes its id, if its folder is empty, is a copy, or has data without an
 * id (P1). A <i>holder</i> is a node that has a whole id. The node takes an id in three cases:
 *
 * <ul>
 *   <li>At least half of the members of the holders' ring have it.
 *   <li>It has just been drawn, and is on its way to all members.
 *   <li>The nodes that the operator has named with {@code --join} have it, and agree.
 * </ul>
 *
 * <p>Example: n1 and n2 are empty, and n3 is a holder. Two disks may be lost, or n3 may be left
 * from another cluster, whose keys the clients of a new cluster would overwrite. Only the operator
 * knows, so n1 and n2 wait.
 *
 * <p>A copy takes only the id that it had, or an id that has just been drawn from that one.
 *
 * <p>If no member is a holder, and all have answered, the member with the lowest name draws an id.
 * Copies must all have had the same id. Empty nodes first become copies of that id, if at least
 * half of the members are such copies, or if the operator has named one.
 *
 * @param members the members of this node's ring
 * @param copyOf the id that the folder had if it is a copy; otherwise null
 * @param named the members whose id this node may take without further evidence
 * @param peers the nodes that have just sent a message, including those outside the ring
 */
record IdentityRule(
        NodeId self,
        List<NodeId> members,
        @Nullable ClusterId copyOf,
        List<NodeId> named,
        List<Peer> peers) {

    /**
     * @param ring the members of the peer's ring; empty if they are not known yet
     * @param sharesRing whether the peer has this node's ring, and so names the same founder
     */
    record Peer(NodeId node, @Nullable ClusterClaim claim, List<NodeId> ring, boolean sharesRing) {

        @Nullable ClusterId heldId() {
            return claim == null || claim.isCopied() ? null : claim.id();
        }
    }

    /** What the node does next. */
    sealed interface Decision {}

    /** The node takes an id or, if the claim is that of a copy, becomes such a copy. */
    record Take(ClusterClaim claim) implements Decision {}

    /** The decisions that need no id. */
    enum Step implements Decision {
        /** The node draws an id or, if it is a copy, a branch. */
        DRAW,
        /**
         * Nothing shows that a cluster exists. The node takes writes, and waits for the founder.
         */
        AWAIT_NEW_CLUSTER,
        /** There are only copies and empty nodes, and a member or the founder has yet to act. */
        AWAIT_COPIES,
        /** All members have answered, and some are copies, but too few for this empty node. */
        AWAIT_MORE_COPIES,
        /** Some members are holders, but too few. */
        AWAIT_HOLDERS,
        /** The folders of the members belong to different clusters. */
        AWAIT_AGREEMENT
    }

    Decision decide() {
        List<ClusterId> trusted = heldIds(peers).stream().filter(this::isTrusted).toList();
        if (trusted.size() == 1) {
            return new Take(claimOf(trusted.getFirst()));
        }
        List<ClusterClaim> claims = claimsInRing();
        if (trusted.size() > 1 || anyDiffer(claims)) {
            return Step.AWAIT_AGREEMENT;
        }
        if (!heldIds(inRing()).isEmpty()) {
            return Step.AWAIT_HOLDERS;
        }
        boolean allHaveAnswered = silentMembers().isEmpty();
        if (allHaveAnswered && copyOf == null && !claims.isEmpty()) {
            return areCopiesTrusted(claims.getFirst())
                    ? new Take(claims.getFirst())
                    : Step.AWAIT_MORE_COPIES;
        }
        if (allHaveAnswered
                && self.equals(founder(members))
                && inRing().stream().allMatch(this::awaitsThisFounder)) {
            return Step.DRAW;
        }
        return claims.isEmpty() ? Step.AWAIT_NEW_CLUSTER : Step.AWAIT_COPIES;
    }

    static NodeId founder(List<NodeId> members) {
        return members.stream().min(NodeId::compareTo).orElseThrow();
    }

    List<NodeId> silentMembers() {
        List<NodeId> heard = peers.stream().map(Peer::node).toList();
        return members.stream()
                .filter(node -> !node.equals(self) && !heard.contains(node))
                .toList();
    }

    List<NodeId> holdersInRing() {
        return inRing().stream().filter(peer -> peer.heldId() != null).map(Peer::node).toList();
    }

    /** Returns the members that have answered, and have no id. */
    List<NodeId> emptyMembers() {
        return inRing().stream().filter(peer -> peer.claim == null).map(Peer::node).toList();
    }

    List<NodeId> copiesInRing() {
        return inRing().stream()
                .filter(peer -> peer.claim != null && peer.claim.isCopied())
                .map(Peer::node)
                .toList();
    }

    private boolean areCopiesTrusted(ClusterClaim copied) {
        List<Peer> copies = peers.stream().filter(peer -> copied.equals(peer.claim)).toList();
        return copies.stream().anyMatch(peer -> named.contains(peer.node))
                || areHalfOfTheirRing(copies);
    }

    private boolean isTrusted(ClusterId id) {
        if (copyOf != null
                && ClusterClaim.differ(new ClusterClaim(copyOf, Status.COPIED), claimOf(id))) {
            return false;
        }
        List<Peer> ofOperator = peers.stream().filter(peer -> named.contains(peer.node)).toList();
        if (heldIds(ofOperator).equals(List.of(id))) {
            return true;
        }
        // A cluster of one node is its own majority, but must not outvote the other holders.
        long rivals =
                inRing().stream()
                        .filter(peer -> peer.heldId() != null && !id.equals(peer.heldId()))
                        .count();
        return holdersOf(id).size() > rivals
                && (claimOf(id).status() == Status.NEW || areHalfOfTheirRing(holdersOf(id)));
    }

    private static boolean areHalfOfTheirRing(List<Peer> some) {
        List<NodeId> names = some.stream().map(Peer::node).toList();
        return some.stream()
                .map(Peer::ring)
                .filter(ring -> !ring.isEmpty())
                .anyMatch(ring -> 2 * ring.stream().filter(names::contains).count() >= ring.size());
    }

    /** Returns the claim with which a node takes an id. It is new if any holder says so. */
    private ClusterClaim claimOf(ClusterId id) {
        for (Peer holder : holdersOf(id)) {
            if (holder.claim != null && holder.claim.status() == Status.NEW) {
                return holder.claim;
            }
        }
        return new ClusterClaim(id, Status.HELD);
    }

    /** An empty peer becomes a copy first, because only then does it get the ring of copies. */
    private boolean awaitsThisFounder(Peer peer) {
        return peer.sharesRing && (peer.claim == null) == (copyOf == null);
    }

    private List<Peer> holdersOf(ClusterId id) {
        return peers.stream().filter(peer -> id.equals(peer.heldId())).toList();
    }

    private List<Peer> inRing() {
        return peers.stream().filter(peer -> members.contains(peer.node)).toList();
    }

    private List<ClusterClaim> claimsInRing() {
        List<ClusterClaim> claims = new ArrayList<>();
        if (copyOf != null) {
            claims.add(new ClusterClaim(copyOf, Status.COPIED));
        }
        for (Peer peer : inRing()) {
            if (peer.claim != null) {
                claims.add(peer.claim);
            }
        }
        return claims;
    }

    private static boolean anyDiffer(List<ClusterClaim> claims) {
        return claims.stream()
                .anyMatch(
                        one -> claims.stream().anyMatch(other -> ClusterClaim.differ(one, other)));
    }

    private static List<ClusterId> heldIds(List<Peer> some) {
        List<ClusterId> ids = new ArrayList<>();
        for (Peer peer : some) {
            ClusterId id = peer.heldId();
            if (id != null && !ids.contains(id)) {
                ids.add(id);
            }
        }
        return ids;
    }
}
