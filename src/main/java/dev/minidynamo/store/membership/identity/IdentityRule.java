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
 * <p>If no member is a holder, and all have answered, the member with the lowest name draws an id.
 * Among copies, it draws only a branch, so that their other backups can still be restored.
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

    /** The node takes an id or, if the claim is that of a copy, only its family. */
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
        /** Some members are holders, but too few. */
        AWAIT_HOLDERS,
        /** The folders of the members belong to different clusters. */
        AWAIT_AGREEMENT
    }

    Decision decide() {
        List<ClusterId> trusted = heldIds(peers).stream().filter(this::isTrusted).toList();
        if (trusted.size() == 1) {
            ClusterId id = trusted.getFirst();
            return new Take(new ClusterClaim(id, isNew(id) ? Status.NEW : Status.HELD));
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
            return new Take(claims.getFirst());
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

    private boolean isTrusted(ClusterId id) {
        if (copyOf != null && copyOf.family() != id.family()) {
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
        return holdersOf(id).size() > rivals && (isNew(id) || isHeldByHalf(id));
    }

    private boolean isHeldByHalf(ClusterId id) {
        List<NodeId> holders = holdersOf(id).stream().map(Peer::node).toList();
        return holdersOf(id).stream()
                .map(Peer::ring)
                .filter(ring -> !ring.isEmpty())
                .anyMatch(
                        ring -> 2 * ring.stream().filter(holders::contains).count() >= ring.size());
    }

    private boolean isNew(ClusterId id) {
        ClusterClaim drawn = new ClusterClaim(id, Status.NEW);
        return peers.stream().anyMatch(peer -> drawn.equals(peer.claim));
    }

    /** An empty peer takes the family first, because only then does it get the ring of copies. */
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
