package dev.minidynamo.store.catchup;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.merkle.BackgroundRequests;
import dev.minidynamo.store.merkle.MerkleSyncFactory;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.merkle.PartitionSync;
import dev.minidynamo.store.merkle.PartitionSync.PeerResult;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.state.PurgeHorizon;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Compares this replica with the other owners of its partitions, until it may answer for them.
 *
 * <p>{@link SyncSourceSelector} chooses the owners, and {@link CatchUpRule} decides whether they
 * were enough. After a change of the ring, {@link PartitionTransfer} copies from the earlier
 * owners.
 */
final class CatchUpLoop {

    /** Short, because a node refuses reads until it has noticed that it has caught up. */
    private static final long PERIOD_MILLIS = 100;

    /**
     * The pause before the whole index is searched for outdated cells again, or compared again
     * without room for what it lacks.
     */
    private static final long RETRY_MILLIS = 1_000;

    private enum Phase {
        STOPPED,
        /** Nothing can be compared now, or nothing needs to be. */
        WAITING,
        /** Some partitions are being compared with their owners, one owner after the other. */
        COMPARING,
        /** The results are being evaluated and written to disk; a pause may follow. */
        CONCLUDING
    }

    private final PartitionTransfer transfer;

    private final PurgeHorizon horizon;
    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final MerkleTree tree;
    private final MerkleSyncFactory syncs;
    private final FailureDetector failureDetector;
    private final StartupReadEligibility startup;
    private final UnfinishedRingChanges earlierRings;
    private final PartitionCatchUpTracker partitions;
    private final OutdatedCellDropper dropper;
    private final FolderHistoryCheck history;
    private final Scheduler scheduler;

    private final SyncSourceSelector sources;
    private final PeerRingChangePoller ringChangePoller;

    /**
     * The partitions for which a comparison has shown that fewer than N-W+1 of the other owners may
     * answer reads. While this node catches up after its start, the next comparison also includes
     * owners that have to catch up themselves.
     */
    private final BitSet askAll = new BitSet();

    private Phase phase = Phase.STOPPED;
    private Scheduler.Timer timer = () -> {};

    /** The current or last comparison. */
    private PartitionSync comparison;

    /** Whether this node started empty or from a backup, so it may have forgotten rings. */
    private boolean mayHaveLostRings;

    CatchUpLoop(
            NodeId self,
            Ring ring,
            WalStore store,
            MerkleTree tree,
            MerkleSyncFactory syncs,
            BackgroundRequests requests,
            FailureDetector failureDetector,
            StartupReadEligibility startup,
            UnfinishedRingChanges earlierRings,
            PartitionCatchUpTracker partitions,
            OutdatedCellDropper dropper,
            FolderHistoryCheck history,
            Scheduler scheduler,
            Clock clock) {
        this.self = self;
        this.ring = ring;
        this.store = store;
        this.tree = tree;
        this.syncs = syncs;
        this.failureDetector = failureDetector;
        this.startup = startup;
        this.earlierRings = earlierRings;
        this.partitions = partitions;
        this.dropper = dropper;
        this.history = history;
        this.scheduler = scheduler;
        this.horizon = store.horizon();
        this.sources = new SyncSourceSelector(self, ring, failureDetector, startup);
        this.ringChangePoller = new PeerRingChangePoller(self, ring, requests, failureDetector);
        this.comparison = new PartitionSync(syncs, Map.of());
        this.transfer =
                new PartitionTransfer(
                        syncs, partitions, earlierRings, scheduler, clock, this::proceed);
        this.mayHaveLostRings = !ring.contains(self);
        if (startup.mayLackAnything()) {
            markAllLost();
        }
    }

    private void markAllLost() {
        mayHaveLostRings = true;
        partitions.markLost(PartitionSets.range(0, Ring.PARTITIONS));
    }

    void start() {
        startup.persistIfBehind(() -> {
            phase = Phase.WAITING;
            timer = scheduler.every(PERIOD_MILLIS, this::proceed);
            proceed();
        });
    }

    void stop() {
        stopComparing();
        phase = Phase.STOPPED;
        timer.cancel();
    }

    private void stopComparing() {
        transfer.cancel();
        if (phase == Phase.COMPARING) {
            comparison.cancel();
            phase = Phase.WAITING;
        }
    }

    /**
     * Adapts to a change of the ring. This node has to copy the partitions that are new to it from
     * their earlier owners.
     *
     * <p>That is not enough if it has lost its data, and may have been an owner on the new ring
     * before. Example: n4 loses its disk, and first learns an outdated ring from n3. When it learns
     * the current ring, it also lacks the writes that it had stored on that one.
     *
     * @param agreed whether this node has agreed to the change since its start, so that it cannot
     *     have used the new ring before
     */
    void ringChanged(Ring before, boolean agreed) {
        boolean behind = startup.mayLackAnything() && before.members().contains(self);
        partitions.ringChanged(before);
        history.ringChanged(before);
        if (behind || (mayHaveLostRings && !agreed)) {
            markAllLost();
        }
        ringChangePoller.ringChanged();
        stopComparing();
        proceed();
    }

    /**
     * Records the horizon of a member. This node reports a removal only while it answers reads,
     * because a node that is behind takes the report to mean that it can drop its own copies.
     */
    void observeHorizon(NodeId member, @Nullable Horizon reported) {
        horizon.observe(member, reported);
        checkIfBehind();
        if (startup.isPassed()) {
            horizon.recordRemoval(horizon.highest().removed());
        }
    }

    /** Stops answering at once if this node's folder turns out to be from before a removal. */
    private void checkIfBehind() {
        boolean wasBehind = horizon.isBehind();
        history.weighEvidence();
        if (horizon.isBehind() && !wasBehind) {
            startup.fallBehind();
            markAllLost();
            stopComparing();
        }
    }

    // ---- the comparisons

    /**
     * Records new damage and what the peers have reported since the last call, and starts to
     * compare all partitions that can be compared now. Does not start a comparison while another
     * one is under way.
     */
    void proceed() {
        if (phase == Phase.STOPPED) {
            return;
        }
        checkIfBehind();
        history.askIfRefused();
        if (!startup.isPassed() && history.isUndecided()) {
            return;
        }
        startup.recordIfBlank();
        partitions.markDamagedAsLost();
        sources.recordPeersBehind();
        partitions.persistLosses(this::proceed);
        checkStartup();
        if (startup.isAskingPeers() || !partitions.isPersisted()) {
            return;
        }
        if (horizon.isBehind()) {
            dropOutdated();
            return;
        }
        transfer.proceed();
        if (phase == Phase.WAITING) {
            pollRingChange();
            if (!startup.isPassed() || !partitions.toCompare().isEmpty()) {
                compareNext();
            }
        }
    }

    private void checkStartup() {
        if (startup.isAskingPeers()) {
            startup.compareWithPeers();
            if (startup.mayLackAnything()) {
                markAllLost();
            }
        }
    }

    /**
     * Drops the values that may have been deleted. Before that, the folder must say that it lacks
     * data. A node outside the ring keeps its data.
     */
    private void dropOutdated() {
        if (phase == Phase.WAITING && ring.contains(self)) {
            phase = Phase.CONCLUDING;
            Runnable next =
                    () -> scheduler.after(horizon.isBehind() ? RETRY_MILLIS : 0, this::compareMore);
            store.clockFile().setSynchronised(false, () -> dropper.drop(next));
        }
    }

    private void pollRingChange() {
        if (!startup.isPassed()) {
            return;
        }
        if (!partitions.isChanging()) {
            history.ringChangeEnded();
            return;
        }
        ringChangePoller.ask();
        boolean ended =
                earlierRings.isEmpty()
                        ? ringChangePoller.haveHandedOver()
                        : ringChangePoller.haveFinished()
                                && partitions.pending().isEmpty()
                                && tree.notOwned() == 0;
        if (ended) {
            partitions.changeEnded();
        }
    }

    /**
     * Starts to compare each partition for which the owners that {@link SyncSourceSelector}
     * requires can be asked.
     */
    private void compareNext() {
        Map<NodeId, BitSet> toAsk = new TreeMap<>();
        BitSet all = new BitSet();
        for (BitSet group : byOwners(partitions.toCompare(), List.of())) {
            List<NodeId> others = sources.otherOwners(group.nextSetBit(0));
            List<NodeId> asked = sources.toAsk(others, group.intersects(askAll));
            List<PeerResult> expected =
                    others.stream().map(owner -> expectedResult(owner, asked)).toList();
            boolean mayDoWithout = sources.mayDoWithout(others, asked::contains);
            if (CatchUpRule.decide(expected, sources.needed(), mayDoWithout).isCaughtUp()) {
                all.or(group);
                asked.forEach(owner -> toAsk.computeIfAbsent(owner, _ -> new BitSet()).or(group));
            }
        }
        long changes = partitions.changes();
        phase = Phase.COMPARING;
        comparison = new PartitionSync(syncs, toAsk);
        comparison.start(() -> {
            phase = Phase.CONCLUDING;
            partitions.markDamagedAsLost();
            if (changes == partitions.changes()) {
                conclude(all);
            } else {
                endComparison();
            }
        });
    }

    /** Returns what a comparison with these owners will yield for one owner, if no round fails. */
    private PeerResult expectedResult(NodeId owner, List<NodeId> asked) {
        if (!asked.contains(owner)) {
            return PeerResult.NOT_ASKED;
        }
        return failureDetector.mayAnswer(owner) ? PeerResult.ANSWERS : PeerResult.BEHIND;
    }

    /** Splits partitions into groups that have the same owners, and are alike in other sets. */
    private List<BitSet> byOwners(BitSet partitionSet, List<BitSet> others) {
        List<BitSet> sets = new ArrayList<>(others);
        ring.nodes().forEach(member -> sets.add(ring.ownedBy(member)));
        return PartitionSets.alike(partitionSet, sets);
    }

    private void conclude(BitSet compared) {
        List<BitSet> sets = new ArrayList<>(List.of(partitions.gained()));
        sets.addAll(comparison.resultSets());
        byOwners(compared, sets).forEach(this::evaluate);
        boolean progress = !PartitionSets.without(compared, partitions.toCompare()).isEmpty();
        progress |= partitions.recordCopied(comparison.rounds(), partitions.toCopy());
        if (earlierRings.isEmpty() && ringChangePoller.haveHandedOver()) {
            partitions.changeEnded();
        }
        if (!startup.isPassed() && (partitions.toCompare().isEmpty() || lacksOnlyRoom(compared))) {
            finish();
        } else if (comparison.lackedOnlyRoom()) {
            scheduler.after(RETRY_MILLIS, this::compareMore);
        } else if (progress || comparison.hasMore()) {
            scheduler.after(comparison.pauseMillis(), this::compareMore);
        } else {
            endComparison();
        }
    }

    /**
     * Whether this node has compared everything except what it has no room to store. It then
     * answers for the other partitions, so that reads go on, and takes part in the removal of dead
     * entries, which makes room (P9).
     */
    private boolean lacksOnlyRoom(BitSet compared) {
        return PartitionSets.without(partitions.toCompare(), compared).isEmpty()
                && comparison.lackedOnlyRoom();
    }

    /** Decides whether partitions that are alike have been compared with enough owners. */
    private void evaluate(BitSet group) {
        int partition = group.nextSetBit(0);
        List<NodeId> others = sources.otherOwners(partition);
        Function<NodeId, PeerResult> result = owner -> comparison.result(partition, owner);
        boolean lackedNothing =
                startup.mayAnswer() == ReadEligibility.BLANK || !partitions.gained().get(partition);
        boolean mayDoWithout =
                lackedNothing
                        && sources.mayDoWithout(others, owner -> result.apply(owner).isCompared());
        List<PeerResult> results = others.stream().map(result).toList();
        switch (CatchUpRule.decide(results, sources.needed(), mayDoWithout)) {
            case HAS_ALL_WRITES -> partitions.compared(group, true);
            case HAS_WHAT_OWNERS_HAVE -> partitions.compared(group, false);
            case ASK_ALL -> askAll.or(group);
            case REPEAT -> askAll.andNot(group);
        }
    }

    private void finish() {
        long changes = partitions.changes();
        partitions.write(() -> {
            if (changes == partitions.changes()) {
                startup.caughtUp(this::endComparison);
            } else {
                endComparison();
            }
        });
    }

    private void endComparison() {
        if (phase == Phase.CONCLUDING) {
            phase = Phase.WAITING;
        }
    }

    private void compareMore() {
        endComparison();
        proceed();
    }
}
