package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.catchup.FolderHistoryCheck;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClients;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimNodeTools;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Passes the events of a simulated cluster to the checkers, and gives them access to each other.
 *
 * <p>It checks one promise itself. P9: a full disk neither ends a node nor keeps it from starting,
 * and hints that have filled the disk are still delivered and deleted.
 */
public sealed class InvariantMonitor implements SimClusterListener permits StoryMonitor {

    private static final long START_NANOS = 5_000_000_000L;

    private final SimCluster cluster;
    private final ClientHistoryChecker history;
    private final VersionContentChecker versions;
    private final BitSet lost = new BitSet();
    private final CommonVersionTracker heldByAll;
    private final LostWriteChecker lostWrites;
    private final DurabilityChecker durability;
    private final StoreHistoryChecker stores;
    private final TimestampChecker timestampChecker;
    private final SnapshotWitnessTracker snapshots;
    private final ListChecker lists;
    private final WaitingChecker waiting;
    private final DeadlineChecker deadlines;
    private final ConditionChecker conditions;
    private final ErasedValueChecker erasedValues;
    private final CauseChecker causes;
    private SimulationPlan plan;
    private boolean mayBeMisled;

    /**
     * Whether a healthy node has accepted the state of a fork, which is a copy of the cluster that
     * has run separately. Then I14 is the only rule about which data must survive.
     */
    private boolean misled;

    /**
     * Whether a folder from a fork has consented to a removal of tombstones, but does not know how
     * that removal ended.
     */
    private boolean forkIsDisguised;

    public InvariantMonitor(SimCluster cluster) {
        this.cluster = cluster;
        this.plan = cluster.plan;
        this.versions = new VersionContentChecker(cluster);
        this.durability = new DurabilityChecker(cluster, this);
        this.stores = new StoreHistoryChecker(cluster, this, durability);
        this.history = new ClientHistoryChecker(cluster, this);
        this.lostWrites = new LostWriteChecker(cluster, this);
        this.heldByAll = new CommonVersionTracker(cluster, this);
        this.timestampChecker = new TimestampChecker(cluster, this::plan);
        this.snapshots = new SnapshotWitnessTracker(cluster, this::plan, stores);
        this.lists = new ListChecker(cluster, this);
        this.waiting = new WaitingChecker(cluster, this);
        this.causes = new CauseChecker(cluster);
        this.deadlines = new DeadlineChecker(cluster);
        this.conditions = new ConditionChecker(cluster, this);
        this.erasedValues = new ErasedValueChecker(cluster, this, versions);
        this.mayBeMisled = PlanQueries.mayMislead(plan);
        cluster.keys.forEach(this::follow);
    }

    /** Prepares the checks for one of the cluster's keys. */
    final void follow(Key key) {
        versions.follow(key);
        stores.follow(key);
        lostWrites.follow(key);
        history.deletes().follow(key);
    }

    /** Returns the plan, whose faults decide which exceptions of the promises apply. */
    final SimulationPlan plan() {
        return plan;
    }

    /** Adds a step that is about to happen, in a run whose steps are not known in advance. */
    public final void addToPlan(PlanStep step) {
        plan =
                new SimulationPlan(
                        plan.seed(),
                        plan.spec(),
                        Stream.concat(plan.steps().stream(), Stream.of(step)).toList());
        mayBeMisled = PlanQueries.mayMislead(plan);
    }

    /** Returns the put that wrote a cell, or null. */
    RecordedOperation putOf(Key key, Cell.Live cell) {
        return history.operation(RecordedOperation.idOf(cell));
    }

    Map<Key, Cell> readFolders(List<SimDisk> disks) {
        return FolderContents.of(disks);
    }

    /** Whether the versions of a key are checked. */
    boolean follows(Key key) {
        return true;
    }

    /** Whether no two puts have the same value. */
    boolean valuesAreUnique() {
        return true;
    }

    /** Whether a test has put this version into a store, without a client. */
    boolean isPlanted(Version version) {
        return false;
    }

    /** Returns the age below which a node must not remove a dead entry. */
    long minTombstoneAgeMillis(SimNode node) {
        return SimNodeOptions.GRACE_MILLIS;
    }

    public ErasedValueChecker erasedValues() {
        return erasedValues;
    }

    /** Whether the nodes may mistake the old values of a fork for current values (P7). */
    boolean forkMayPass() {
        return mayBeMisled || forkIsDisguised;
    }

    boolean isMisled() {
        return misled;
    }

    public ListChecker lists() {
        return lists;
    }

    public WaitingChecker waiting() {
        return waiting;
    }

    public DeadlineChecker deadlines() {
        return deadlines;
    }

    ConditionChecker conditions() {
        return conditions;
    }

    /** Whether a node may count in reads although it has lost data: the exceptions of P5. */
    boolean mayLackDataUnnoticed() {
        return unsynced().lastLossNanos() >= 0
                || PlanQueries.hidesLostData(cluster.plan)
                || snapshots.anyStartedWithoutWitness();
    }

    VersionContentChecker versions() {
        return versions;
    }

    public ClientHistoryChecker history() {
        return history;
    }

    public SimClients clients() {
        return history.clients();
    }

    /**
     * Records damage to a disk. Versions that the node's store shows may no longer be on the disk.
     */
    @Override
    public void damaged(SimNode node) {
        destroyed(node, stores.heldBy(node));
    }

    @Override
    public void destroyed(SimNode node) {
        erasedValues.destroyed(node);
        heldByAll.destroyed(node);
        destroyed(node, List.of());
    }

    @Override
    public void restored(SimNode node) {
        lostWrites.restored(node);
        snapshots.restored(node);
    }

    private void destroyed(SimNode node, List<Version> shownBefore) {
        stores.destroyed(node);
        durability.destroyed(node, shownBefore);
        removed(node);
    }

    /**
     * Records that a node's data is gone, because its disk was destroyed or the node was removed
     * from the ring.
     */
    @Override
    public void removed(SimNode node) {
        lost.set(node.index);
        stores.removed(node);
        unsynced().destroyed(node);
        lostWrites.lost(node);
    }

    @Override
    public void newRing(int number) {
        cluster.keys.forEach(heldByAll::changed);
    }

    /**
     * Treats the disk as destroyed, because a misdirected write overwrites unknown data without any
     * error.
     */
    @Override
    public void misdirected(SimNode node) {
        destroyed(node);
        durability.misdirected(node);
    }

    /** Whether a disk was destroyed, or its node taken out of the ring. */
    boolean isLost(SimNode node) {
        return lost.get(node.index);
    }

    SnapshotWitnessTracker snapshots() {
        return snapshots;
    }

    int disksLost() {
        return lost.cardinality();
    }

    boolean isRemovedEarly(Key key, Version version) {
        return stores.isRemovedEarly(key, version);
    }

    boolean anyDestroyed() {
        return stores.anyDestroyed();
    }

    public LostWriteChecker lostWrites() {
        return lostWrites;
    }

    UnsyncedDataTracker unsynced() {
        return durability.unsynced();
    }

    /** What a node's store held of a key when it was looked at last, or null. */
    Version heldBy(SimNode node, Key key) {
        return stores.heldBy(node, key);
    }

    /**
     * Returns the version of a key that a node's store would still hold after a power loss, or
     * null.
     */
    Version syncedBy(SimNode node, Key key) {
        return unsynced().possible() ? unsynced().synced(node, key) : heldBy(node, key);
    }

    /** The highest version that a node's store ever held of a key, or null. */
    Version highestEver(SimNode node, Key key) {
        return stores.highestEver(node, key);
    }

    CommonVersionTracker heldByAll() {
        return heldByAll;
    }

    TimestampChecker timestampChecker() {
        return timestampChecker;
    }

    // ---- processes

    @Override
    public void ready(SimNode node) {
        snapshots.ready(node);
        clients().nodeReady(node);
    }

    @Override
    public void notStarted(SimNode node, IOException failure) {
        InvariantViolation.check(
                !(failure instanceof DiskFullException)
                        || !SimNodeTools.wasEverReady(node)
                        || isLost(node),
                "P9",
                () -> node.id + " does not start on a full disk: " + failure);
    }

    @Override
    public void givesUp(SimNode node, String why) {
        InvariantViolation.check(
                node.faults.hasInjectedAny()
                        || isLost(node)
                        || (why.startsWith(FolderHistoryCheck.REFUSED)
                                && (mayBeMisled || 2 * disksLost() > cluster.members().size())),
                "P9",
                () -> node.id + " stops, though its disk gave no error: " + why);
    }

    /** P9: a process that has started is ready soon, also on a full disk. */
    @Override
    public void shouldBeReady(SimNode node) {
        InvariantViolation.check(
                PlanQueries.has(plan, FaultKind.SLOW_DISK)
                        || isLost(node)
                        || SimNodeTools.startingNanos(node) < START_NANOS,
                "P9",
                () -> node.id + " is not ready on a full disk, long after its start");
    }

    /** P9: checks that a node has delivered and deleted the hints that filled its disk. */
    @Override
    public void shouldHoldNoHints(SimNode node) {
        long left = node.node() == null ? 0 : node.node().hints().status().count();
        InvariantViolation.check(
                left == 0, "P9", () -> node.id + " still has " + left + " hints on its full disk");
    }

    // ---- stores

    @Override
    public void opened(SimNode node, Node assembled) {
        Horizon horizon = assembled.horizon().own();
        forkIsDisguised |=
                isLost(node)
                        && PlanQueries.has(plan, FaultKind.FORKED_FOLDER, node)
                        && horizon.consented() > Math.max(0, horizon.removed());
        stores.opened(node, assembled);
        unsynced().opened(node, assembled);
        lostWrites.opened(node, assembled);
    }

    /** Records a power loss, after which the node has only the data that it had synced. */
    @Override
    public void powerLost(SimNode node) {
        if (!unsynced().possible()) {
            return;
        }
        unsynced().powerLost(node);
        stores.powerLost(node);
        lostWrites.powerLost(node);
    }

    @Override
    public void ended(SimNode node) {
        causes.ended(node);
        stores.ended(node);
        snapshots.ended(node);
        clients().nodeEnded(node);
        if (node.isGone()) {
            lostWrites.left(node);
        }
    }

    @Override
    public void afterEvent() {
        if (mayBeMisled && !misled && cluster.nodes.stream().anyMatch(this::believesFork)) {
            misled = true;
            cluster.nodes.forEach(node -> destroyed(node, List.of()));
        }
        timestampChecker.afterEvent();
        deadlines.afterEvent();
        stores.afterEvent();
        unsynced().afterEvent();
        lostWrites.afterEvent();
    }

    private boolean believesFork(SimNode node) {
        return !isLost(node) && node.opened() != null && node.opened().horizon().isBehind();
    }

    // ---- messages

    @Override
    public void asked(SimNode from, SimNode to, Request request) {
        if (request instanceof Request.Write write) {
            saw(write.key(), write.cell());
            if (write.cell() instanceof Cell.Live live && !write.key().isHidden()) {
                history.sawPut(write.key(), live);
            }
        }
        stores.sends(from);
        if (request instanceof Request.ReapTombstones reap) {
            stores.removalOrdered(from, reap);
        }
        unsynced().asked(from, request);
        lists.asked(from, to, request);
        waiting.asked(from, request);
    }

    @Override
    public void answered(SimNode node, Request request, Reply reply) {
        if (request instanceof Request.Read read && reply instanceof Reply.Found(Cell cell)) {
            saw(read.key(), cell);
        }
        if (request instanceof Request.Write write && reply instanceof Reply.Written) {
            if (write.hintFor() != null) {
                durability.hintAcknowledged(node, write);
                lostWrites.hintAcknowledged(node, write);
            } else {
                durability.acknowledged(node, write);
            }
        }
        unsynced().answered(node, request, reply);
    }

    /** Records a cell that has appeared in a message or in an answer to a client. */
    void saw(Key key, Cell cell) {
        timestampChecker.saw(cell.version());
        versions.saw(key, cell);
        if (HiddenKey.roleOf(key) == HiddenKey.PROPOSAL && cell.hasValue()) {
            saw(HiddenKey.clientKeyOf(key), Proposal.in(cell).cell());
        }
    }

    @Override
    public void requested(PlanStep.Request request, Key key, boolean hasCondition) {
        causes.requested(request, key);
    }

    @Override
    public void read(int requestId, ReadOutcome outcome) {
        causes.read(requestId, outcome);
    }

    @Override
    public void wrote(int requestId, WriteOutcome outcome) {
        causes.wrote(requestId, outcome);
    }

    @Override
    public void travels(SimNode from, SimNode to, Request request, Reply reply, long arrivesNanos) {
        causes.travels(from, to, request, reply, arrivesNanos);
    }
}
