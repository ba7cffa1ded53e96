package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.PartitionSync.PeerResult;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides with which of the other owners of a partition this node has to compare itself before it
 * may answer for the partition.
 *
 * <p>N-W+1 of them are enough. Each acknowledged write was stored by W of the N owners, so at most
 * N-W lack it. Example with N=3 and W=2: at most one owner lacks the write, so of any two owners at
 * least one has it.
 *
 * <p>This is true even if some owners have lost their data. If L of the W copies are lost with
 * their disks, N-L owners can still answer, and W-L of them have the write. So N-W of those that
 * can answer lack it, as before.
 *
 * <p>If fewer than N-W+1 can answer, this node has to compare itself with all other owners. Nodes
 * that are not owners have no copies of the partition, unless the ring has changed ({@link
 * UnfinishedRingChanges}).
 */
final class SyncSourceSelector {

    private final NodeId self;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final NodeStateTracker node;

    /**
     * The peers that could not answer reads {@link FolderAgeCheck#ASKING_MILLIS} after they came
     * up, because they have to catch up themselves.
     */
    private final Set<NodeId> wereBehind = new TreeSet<>();

    SyncSourceSelector(NodeContext nodeContext, NodeStateTracker node) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.node = node;
    }

    void recordPeersBehind() {
        ring.peersOf(self).stream()
                .filter(owner -> !failureDetector.mayAnswer(owner))
                .filter(owner -> failureDetector.upMillis(owner) > FolderAgeCheck.ASKING_MILLIS)
                .forEach(wereBehind::add);
    }

    /**
     * Returns the owners with which this node has to compare a partition. These are the owners that
     * may answer reads. If they are fewer than N-W+1, and this node has not caught up since its
     * start, owners that have to catch up themselves are added.
     *
     * @param everybody whether to add owners that have to catch up even if N-W+1 owners may answer
     *     reads
     */
    List<NodeId> toAsk(List<NodeId> others, boolean everybody) {
        List<NodeId> answering = others.stream().filter(this::canAnswer).toList();
        if (node.isCaughtUp() || (!everybody && answering.size() >= needed())) {
            return answering;
        }
        return others.stream()
                .filter(this::isUp)
                .filter(owner ->
                        canAnswer(owner)
                                || failureDetector.peer(owner).wasBlank()
                                || wereBehind.contains(owner))
                .toList();
    }

    /** Returns what a comparison with the asked owners yields for one owner, if no round fails. */
    PeerResult expectedResult(NodeId owner, List<NodeId> asked) {
        if (!asked.contains(owner)) {
            return PeerResult.NOT_ASKED;
        }
        return failureDetector.mayAnswer(owner) ? PeerResult.ANSWERS : PeerResult.BEHIND;
    }

    private boolean isUp(NodeId peer) {
        return failureDetector.liveness(peer) == Liveness.UP;
    }

    private boolean canAnswer(NodeId peer) {
        return isUp(peer) && failureDetector.mayAnswer(peer);
    }

    private int writeQuorum() {
        return ring.members().config().w();
    }

    /** Returns N-W+1. Of any N-W+1 owners, at least one holds a given acknowledged write. */
    int needed() {
        return ring.members().config().n() - writeQuorum() + 1;
    }

    List<NodeId> otherOwners(int partition) {
        return ring.owners(partition).stream().filter(owner -> !owner.equals(self)).toList();
    }

    /**
     * Whether this node may finish catching up although some of the other owners are down or may
     * not answer reads.
     *
     * <p>If this node has no data, or its folder is a copy, it skips no owner. It may have lost a
     * write that it had acknowledged, and a silent owner may be the only one that has this write.
     *
     * <p>If this node has other outdated data, at least W owners, including this node, must be up.
     * Each of the other owners that are up must have been up for a while, must have been compared,
     * and must have had to catch up too. This happens, for example, if all owners were down for a
     * long time.
     *
     * @param compared whether this node has been, or will be, compared with an owner
     */
    boolean maySkipOwners(List<NodeId> others, Predicate<NodeId> compared) {
        List<NodeId> up = others.stream().filter(this::isUp).toList();
        return node.state() == NodeState.AWAY
                && !node.isUncheckedCopy()
                && areOwnersBehindToo(up, compared);
    }

    private boolean areOwnersBehindToo(List<NodeId> up, Predicate<NodeId> compared) {
        return up.size() + 1 >= writeQuorum()
                && haveBeenUpFor(up, FolderAgeCheck.SILENT_PEER_MILLIS)
                && up.stream().allMatch(compared)
                && wereBehind.containsAll(up);
    }

    private boolean haveBeenUpFor(List<NodeId> peers, long millis) {
        return peers.stream().allMatch(peer -> failureDetector.upMillis(peer) >= millis);
    }
}
