package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleSyncFactory;
import dev.minidynamo.store.antientropy.merkle.PartitionSync;
import dev.minidynamo.store.antientropy.merkle.PartitionSync.PeerResult;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Compares the partitions in which this node may have lost writes with their other owners, and
 * fetches what it lacks (section 4.7 of the paper). {@link SyncSourceSelector} chooses the owners,
 * and {@link CatchUpRule} decides whether they were enough.
 */
final class PartitionComparer {

    /** How a comparison has ended. */
    enum Outcome {
        /** Data was lost or the ring changed during the comparison, so it proves nothing. */
        OUTDATED,
        /**
         * A node that was catching up has compared everything, except what it has no room to store.
         * It then answers for the other partitions, so that reads go on, and takes part in the
         * removal of dead entries, which makes room (P9).
         */
        COMPARED_ALL,
        /** Cells were left out because this node has no room for them. */
        NO_ROOM,
        /** The comparison has achieved something, so another one should follow soon. */
        PROGRESS,
        /** Nothing was achieved, for example because too few owners are up. */
        NO_PROGRESS
    }

    private final Ring ring;
    private final MerkleSyncFactory syncs;
    private final SyncSourceSelector sources;
    private final NodeStateTracker node;
    private final PartitionStateTracker partitions;

    /**
     * The partitions for which a comparison has shown that fewer than N-W+1 of the other owners may
     * answer reads. While this node catches up after its start, the next comparison also includes
     * owners that have to catch up themselves.
     */
    private final BitSet askAll = new BitSet();

    /** The current or last comparison. */
    private PartitionSync comparison;

    PartitionComparer(
            Ring ring,
            MerkleSyncFactory syncs,
            SyncSourceSelector sources,
            NodeStateTracker node,
            PartitionStateTracker partitions) {
        this.ring = ring;
        this.syncs = syncs;
        this.sources = sources;
        this.node = node;
        this.partitions = partitions;
        this.comparison = new PartitionSync(syncs, Map.of());
    }

    /** Records the peers that have to catch up themselves; see {@link SyncSourceSelector}. */
    void recordPeersBehind() {
        sources.recordPeersBehind();
    }

    /**
     * Compares each partition for which enough owners can be asked now.
     *
     * @param done runs at once if there is no such partition, and never after {@link #cancel}
     */
    void start(Consumer<Outcome> done) {
        Map<NodeId, BitSet> toAsk = new TreeMap<>();
        BitSet compared = new BitSet();
        for (BitSet group : byOwners(partitions.toCompare(), List.of())) {
            List<NodeId> others = sources.otherOwners(group.nextSetBit(0));
            List<NodeId> asked = sources.toAsk(others, group.intersects(askAll));
            if (wouldSuffice(others, asked)) {
                compared.or(group);
                asked.forEach(owner -> toAsk.computeIfAbsent(owner, _ -> new BitSet()).or(group));
            }
        }
        long changes = partitions.changes();
        comparison = new PartitionSync(syncs, toAsk);
        comparison.start(() -> {
            partitions.markDamagedAsLost();
            done.accept(changes == partitions.changes() ? conclude(compared) : Outcome.OUTDATED);
        });
    }

    void cancel() {
        comparison.cancel();
    }

    /** Returns the pause to make after the last comparison, which leaves time for clients. */
    long pauseMillis() {
        return comparison.pauseMillis();
    }

    /** Whether a comparison with the asked owners will be enough, if no round fails. */
    private boolean wouldSuffice(List<NodeId> others, List<NodeId> asked) {
        List<PeerResult> expected =
                others.stream().map(owner -> sources.expectedResult(owner, asked)).toList();
        boolean maySkipOwners = sources.maySkipOwners(others, asked::contains);
        return CatchUpRule.decide(expected, sources.needed(), maySkipOwners).isCaughtUp();
    }

    private Outcome conclude(BitSet compared) {
        List<BitSet> sets = new ArrayList<>(List.of(partitions.newPartitions()));
        sets.addAll(comparison.resultSets());
        byOwners(compared, sets).forEach(this::evaluate);
        boolean copiedAny = partitions.recordCopied(comparison.rounds(), partitions.toCopy());

        if (node.isCopyOfWholeCluster() && comparison.lackedOnlyRoom()) {
            // The folders are as complete as before the move. If full nodes waited for each other's
            // last keys, none of them would ever answer for these partitions.
            partitions.comparedWithFew(PartitionSets.and(compared, partitions.completeInFolder()));
        }

        BitSet left = partitions.toCompare();
        boolean triedAll = PartitionSets.without(left, compared).isEmpty();
        if (!node.isCaughtUp() && (left.isEmpty() || (triedAll && comparison.lackedOnlyRoom()))) {
            return Outcome.COMPARED_ALL;
        }
        if (comparison.lackedOnlyRoom()) {
            return Outcome.NO_ROOM;
        }
        boolean comparedAny = !PartitionSets.without(compared, left).isEmpty();
        return comparedAny || copiedAny || comparison.hasMore()
                ? Outcome.PROGRESS
                : Outcome.NO_PROGRESS;
    }

    /** Decides whether partitions that are alike have been compared with enough owners. */
    private void evaluate(BitSet group) {
        int partition = group.nextSetBit(0);
        List<NodeId> others = sources.otherOwners(partition);
        Function<NodeId, PeerResult> result = owner -> comparison.result(partition, owner);
        // Owners may be skipped only if W owners, including this node, have to catch up. This node
        // does not count as one of them in a partition that is new to it.
        boolean countsAsOwner = !partitions.stateOf(partition).isNew();
        boolean maySkipOwners =
                countsAsOwner
                        && sources.maySkipOwners(others, owner -> result.apply(owner).isCompared());
        List<PeerResult> results = others.stream().map(result).toList();
        switch (CatchUpRule.decide(results, sources.needed(), maySkipOwners)) {
            case COMPARED_WITH_ENOUGH -> partitions.comparedWithEnough(group);
            case COMPARED_WITH_FEW -> partitions.comparedWithFew(group);
            case ASK_ALL -> askAll.or(group);
            case REPEAT -> askAll.andNot(group);
        }
    }

    /** Splits partitions into groups that have the same owners, and are alike in other sets. */
    private List<BitSet> byOwners(BitSet partitionSet, List<BitSet> others) {
        List<BitSet> sets = new ArrayList<>(others);
        ring.nodes().forEach(member -> sets.add(ring.ownedBy(member)));
        return PartitionSets.alike(partitionSet, sets);
    }
}
