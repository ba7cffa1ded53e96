package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.antientropy.merkle.MerkleSyncFactory;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.DroppableCells;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides for which keys this node is allowed to answer reads, and fetches what it lacks for the
 * other keys. In this package, "may answer" always means this permission.
 *
 * <p>A node has to catch up after every event that may leave it without an acknowledged write or
 * with a deleted value. This class connects the parts of the package, whose documentation explains
 * the states of the node and of its partitions.
 */
public class CatchUpManager {

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final MerkleTree tree;
    private final FailureDetector failureDetector;

    private final NodeStateTracker node;
    private final ClusterIdentity identity;
    private final FoundingCheck founding;
    private final OutdatedCellDropper dropper;
    private final FolderHistoryCheck history;
    private final FormerFolderCheck formerFolders;
    private final UnfinishedRingChanges earlierRings;
    private final PartitionStateTracker partitions;
    private final CatchUpLoop loop;
    private final OnDemandPartitionCopier copyOnRead;
    private final OwnershipHandoff handoff;
    private final MerkleSyncFactory syncs;

    /** The number of missed cells that earlier owners have handed over to this node. */
    private long cellsReceived;

    /**
     * @param hints supplies the hints of this node, by target
     * @param named the members that {@code --join} names
     */
    public CatchUpManager(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            MerkleTree tree,
            Supplier<List<? extends DroppableCells>> hints,
            NodeEnvironment environment,
            AntiEntropyOptions options,
            List<NodeId> named) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = store;
        this.tree = tree;
        this.failureDetector = nodeContext.failureDetector();

        Scheduler scheduler = nodeContext.scheduler();
        Clock clock = nodeContext.clock();
        BackgroundRequests requests =
                new BackgroundRequests(nodeContext.transport(), options.requestTimeoutMillis());
        syncs = new MerkleSyncFactory(nodeContext, tree, store, requests, options);
        FolderAgeCheck folderAge = new FolderAgeCheck(nodeContext, store);
        node =
                new NodeStateTracker(
                        store, folderAge, failureDetector, clock, options.graceMillis());
        identity = new ClusterIdentity(nodeContext, store.files(), environment.random(), named);
        founding = new FoundingCheck(nodeContext, store, horizon, node, identity);
        identity.saveWhen(founding::isBoundToCluster);
        dropper = new OutdatedCellDropper(nodeContext, store, horizon, hints);
        history =
                new FolderHistoryCheck(
                        nodeContext,
                        horizon,
                        node,
                        identity,
                        dropper,
                        requests,
                        environment.fatal());
        earlierRings = new UnfinishedRingChanges(nodeContext, environment.disk());
        partitions = new PartitionStateTracker(self, store, tree, earlierRings);
        SyncSourceSelector sources = new SyncSourceSelector(nodeContext, node);
        loop =
                new CatchUpLoop(
                        nodeContext,
                        store,
                        horizon,
                        node,
                        partitions,
                        founding,
                        history,
                        dropper,
                        new PartitionComparer(ring, syncs, sources, node, partitions),
                        new PartitionTransfer(syncs, partitions, earlierRings, scheduler, clock),
                        new PeerRingChangePoller(
                                nodeContext, tree, partitions, earlierRings, requests));
        formerFolders = new FormerFolderCheck(nodeContext, store.files(), identity, node, loop);
        copyOnRead = new OnDemandPartitionCopier(syncs, partitions, earlierRings);
        handoff =
                new OwnershipHandoff(
                        nodeContext, store, tree, requests, options.maxKeysPerSecond());
        identity.onAdopted(() -> scheduler.execute(loop::proceed));
        failureDetector.onChange((peer, liveness) -> {
            if (liveness == Liveness.UP) {
                // Runs in a task of its own. By then, the failure detector has recorded
                // everything that the peer's answer says.
                scheduler.execute(loop::proceed);
            }
        });
    }

    /** Sets the source of the peers' routes to this node; called before {@link #start}. */
    public void watch(PeerRoutes routes) {
        loop.watch(routes);
    }

    public void start() {
        loop.start();
    }

    public void stop() {
        loop.stop();
        handoff.stop();
    }

    public ClusterIdentity clusterIdentity() {
        return identity;
    }

    public FormerFolderCheck formerFolders() {
        return formerFolders;
    }

    public ClusterStart clusterStart() {
        return founding;
    }

    // ---- what this node may answer

    /** Whether this node may answer reads at all, list its keys, and repair other nodes. */
    public ReadEligibility readEligibility() {
        return node.state().eligibility();
    }

    /** Whether this node, if it owns the key, may answer reads of it; if not, why. */
    public ReadEligibility readEligibility(Key key) {
        if (founding.knowsNoCluster()) {
            return ReadEligibility.NO_CLUSTER_YET;
        }
        return node.state().eligibilityIn(partitions.stateOf(Ring.partitionOf(key.token())));
    }

    /**
     * Whether this node may answer reads in all partitions below a node of the Merkle tree. While
     * this node as a whole has not caught up, the result is true. The peers need no details then,
     * because the header of each message tells them that this node may not answer at all.
     */
    public boolean mayAnswerWithin(int level, int index) {
        return !node.isCaughtUp() || !partitions.isAnyPendingBelow(level, index);
    }

    /** Whether this node has lost nothing that it stored as an owner of the partition. */
    public boolean hasLostNothing(int partition) {
        return earlierRings.hasLostNothing(partition);
    }

    /**
     * Runs an action once this node may answer reads of the key. If it has to copy the key's
     * partition first, it does so at once. If that fails, the action runs all the same.
     */
    public void onceReadable(Key key, Runnable action) {
        int partition = Ring.partitionOf(key.token());
        if (node.isCaughtUp() && partitions.isOnlyToCopy(partition)) {
            copyOnRead.copy(partition, action);
        } else {
            action.run();
        }
    }

    /** Treats the partitions with damaged records as lost, without waiting for the next period. */
    public void markDamagedAsLost() {
        partitions.markDamagedAsLost();
    }

    // ---- what the members tell each other

    /** Records the horizon in a member's message, before the message is handled. */
    public void observeHorizon(NodeId member, Horizon horizon) {
        loop.observeHorizon(member, horizon);
    }

    /**
     * Returns the milliseconds since this node was last {@link ReadEligibility#BLANK} and held
     * nothing; -1 if it never was since its start.
     */
    public long blankMillisAgo() {
        return node.blankMillisAgo();
    }

    /**
     * Returns how much data this node has; {@link RecordCountWatermark#NONE} if it may not answer.
     */
    public RecordCountWatermark watermark() {
        return node.isCaughtUp() ? store.watermark() : RecordCountWatermark.NONE;
    }

    // ---- changes of the ring

    /** Returns a job that writes down what this node has, before it adopts the next ring. */
    public DiskWorker.Job<Boolean> saveEarlierRings(Membership next) {
        return earlierRings.saveBefore(next);
    }

    /**
     * Adapts to a change of the ring. From then on, this node fetches the keys that it has become
     * an owner of, and hands over the copies that it no longer owns.
     *
     * @param agreed whether this node has agreed to the change since its start
     */
    public void ringChanged(Ring before, boolean agreed) {
        tree.updateOwnership(ring);
        loop.ringChanged(before, agreed);
    }

    /** Whether the last change of the ring may be unfinished, on this node or on others. */
    public boolean isRingChanging() {
        return partitions.isChanging();
    }

    /** Returns the nodes that unfinished changes of the ring have removed without a handover. */
    public Set<NodeId> formerMembers() {
        return earlierRings.formerMembers();
    }

    /** Returns the partitions that are new to this node, and that it still has to copy. */
    public BitSet partitionsInTransfer() {
        return partitions.inTransfer();
    }

    /**
     * Starts to hand over copies that this node no longer owns, unless it has to catch up. The
     * timer of anti-entropy calls this method, even while anti-entropy is switched off.
     */
    public void handOverCopies() {
        if (node.isCaughtUp()) {
            handoff.handOverBatch();
        }
    }

    // ---- the progress

    /** Whether a write is a copy from an earlier owner, in a partition that is still pending. */
    public boolean isAwaitedHandover(NodeId from, Request.Write write) {
        return write.cause() == Request.Cause.ANTI_ENTROPY
                && partitions.stateOf(Ring.partitionOf(write.key().token())).isPending()
                && !ring.isOwner(from, write.key());
    }

    /**
     * Wraps the callback of a handover, so that the copy counts as progress if it changes the
     * stored version. An earlier owner repeats a handover until all owners have confirmed it, and
     * these repetitions must not hide that this node is stuck.
     */
    public Consumer<Reply> countingIfNew(Key key, Consumer<Reply> onReply) {
        Version before = store.version(key);
        return reply -> {
            if (reply.isStored() && !Objects.equals(before, store.version(key))) {
                cellsReceived++;
            }
            onReply.accept(reply);
        };
    }

    /** Returns the partitions that this node still has to compare or to copy. */
    public BitSet pendingPartitionSet() {
        return partitions.pending();
    }

    /** Returns the number of {@link #pendingPartitionSet}. */
    public int pendingPartitions() {
        return partitions.pending().cardinality();
    }

    /** Returns the members that are down, and from which this node may need data to catch up. */
    public List<NodeId> waitsFor() {
        BitSet pending = partitions.pending();
        boolean needsAll =
                founding.isWaiting() || (earlierRings.isEmpty() && !partitions.toCopy().isEmpty());
        return ring.peersOf(self).stream()
                .filter(peer -> !failureDetector.isUp(peer))
                .filter(peer ->
                        needsAll
                                || ring.ownedBy(peer).intersects(pending)
                                || earlierRings.ownedBy(peer).intersects(pending))
                .toList();
    }

    /** Returns the members that keep this node from catching up by using another address for it. */
    public List<NodeId> awaitedToSwitch() {
        return loop.awaitedToSwitch();
    }

    /** Whether a restart would repeat nothing of what this node has done to catch up. */
    public boolean isSaved() {
        return !partitions.isChanging()
                && partitions.areLossesSaved()
                && store.files().completePartitions().isSaved()
                && !identity.isProvisional()
                && !identity.isNew()
                && store.files().incarnations().isSaved()
                && store.files().clusterId().isSaved();
    }

    /** Returns the number of copies that this node holds and no longer owns. */
    public long copiesToHandOver() {
        return tree.notOwned();
    }

    /** Returns the partitions in which this node may hold copies that it no longer owns. */
    public BitSet partitionsToHandOver() {
        return tree.notOwned() == 0 ? new BitSet() : tree.partitionsNotOwned();
    }

    /** Returns the number of copies that this node has handed over since its start. */
    public long copiesHandedOver() {
        return handoff.handedOver;
    }

    /** Returns the number of outdated copies that this node has dropped since its start. */
    public long copiesDropped() {
        return dropper.copiesDropped;
    }

    /**
     * Returns the number of missed cells that this node has got since its start, by fetching them
     * or from the handover of their earlier owners.
     */
    public long cellsGained() {
        return syncs.missedCellsFetched() + cellsReceived;
    }

    /**
     * Returns a number that changes whenever this node advances in catching up: with each cell that
     * it gains or drops, and with each partition that it finishes.
     */
    public long progress() {
        return cellsGained() + dropper.cellsDropped - pendingPartitions();
    }

    /** Returns what an operator has to know if folders have different histories; else empty. */
    public String folderProblem() {
        return history.problem();
    }
}
