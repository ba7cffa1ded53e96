package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Ends a change of the ring on this node, once all members have done their part of it.
 *
 * <p>A member that no longer owns some of its copies hands them over to all owners ({@link
 * OwnershipHandoff}). A member that became an owner copies the partition from its earlier owners
 * ({@link UnfinishedRingChanges}). Each member reports how much of both is left.
 */
final class PeerRingChangePoller {

    private final NodeId self;
    private final Ring ring;
    private final MerkleTree tree;
    private final PartitionStateTracker partitions;
    private final UnfinishedRingChanges earlierRings;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;

    /** What the members have last reported on the current ring. */
    private final Map<NodeId, Reply.SharedRing> reports = new TreeMap<>();

    private boolean asking;

    PeerRingChangePoller(
            NodeContext nodeContext,
            MerkleTree tree,
            PartitionStateTracker partitions,
            UnfinishedRingChanges earlierRings,
            BackgroundRequests requests) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.tree = tree;
        this.partitions = partitions;
        this.earlierRings = earlierRings;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
    }

    void ringChanged() {
        reports.clear();
    }

    /** Asks the members for their progress, and ends the change if nothing is left to do. */
    void poll() {
        ask();
        if (earlierRings.isEmpty()) {
            endChangeFromUnknownRing();
        } else if (haveFinished() && partitions.pending().isEmpty() && tree.notOwned() == 0) {
            partitions.ringChangeEnded();
        }
    }

    /**
     * Ends the change if this node does not know the earlier ring, and all members have handed over
     * their copies. Such a node cannot copy from the earlier owners, so it has waited for them.
     */
    void endChangeFromUnknownRing() {
        if (earlierRings.isEmpty() && haveHandedOver()) {
            partitions.ringChangeEnded();
        }
    }

    private boolean haveHandedOver() {
        return ring.peersOf(self).stream()
                .allMatch(peer -> hasHandedOver(peer) || !isAwaited(peer));
    }

    private boolean hasHandedOver(NodeId member) {
        Reply.SharedRing report = reports.get(member);
        return report != null && report.toHandOver() == 0;
    }

    private boolean haveFinished() {
        return ring.peersOf(self).stream().allMatch(this::hasFinished);
    }

    private boolean hasFinished(NodeId member) {
        Reply.SharedRing report = reports.get(member);
        return report != null && report.toHandOver() == 0 && report.pending() == 0;
    }

    /**
     * Whether this node has to wait for a member to hand over its copies. If the ring has never
     * changed, a member holds copies that it does not own only if it runs with the data of another
     * {@code nodes.json}. So in this case, this node does not wait for members that are down or
     * started without data.
     */
    private boolean isAwaited(NodeId member) {
        return ring.members().changes() > 0
                || (failureDetector.isUp(member)
                        && !failureDetector.peer(member).neverAnswered()
                        && !failureDetector.peer(member).wasBlank());
    }

    /** Asks the members that are up and have not finished, unless requests are under way. */
    private void ask() {
        List<NodeId> others =
                ring.peersOf(self).stream()
                        .filter(peer -> failureDetector.isUp(peer) && !hasFinished(peer))
                        .toList();
        if (asking || others.isEmpty()) {
            return;
        }
        asking = true;
        long fingerprint = ring.fingerprint();
        Request share = new Request.ShareRing(ring.members());
        requests.askAll(
                others,
                _ -> share,
                replies -> {
                    asking = false;
                    replies.forEach((member, reply) -> {
                        if (reply instanceof Reply.SharedRing shared
                                && Ring.fingerprintOf(shared.members()) == fingerprint
                                && fingerprint == ring.fingerprint()) {
                            reports.put(member, shared);
                        }
                    });
                });
    }
}
