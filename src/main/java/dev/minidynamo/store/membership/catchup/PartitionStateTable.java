package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The {@link PartitionState} of every partition. There are thousands of partitions but only a few
 * states, so the table keeps one set of partitions for each state that occurs.
 */
final class PartitionStateTable {

    private Map<PartitionState, BitSet> byState = new LinkedHashMap<>();

    /** Creates a table in which the given partitions are complete, and no others are owned. */
    PartitionStateTable(BitSet complete) {
        BitSet all = PartitionSets.range(0, Ring.PARTITIONS);
        add(PartitionState.READY, complete);
        add(PartitionState.NOT_OWNED, PartitionSets.without(all, complete));
    }

    /** Moves each of the partitions to the state that follows from the event. */
    void apply(PartitionState.Event event, BitSet partitions) {
        Map<PartitionState, BitSet> before = byState;
        byState = new LinkedHashMap<>();
        before.forEach((state, group) -> {
            add(state, PartitionSets.without(group, partitions));
            add(state.after(event), PartitionSets.and(group, partitions));
        });
    }

    private void add(PartitionState state, BitSet partitions) {
        if (!partitions.isEmpty()) {
            byState.computeIfAbsent(state, _ -> new BitSet()).or(partitions);
        }
    }

    PartitionState stateOf(int partition) {
        for (Map.Entry<PartitionState, BitSet> group : byState.entrySet()) {
            if (group.getValue().get(partition)) {
                return group.getKey();
            }
        }
        throw new IllegalArgumentException("There is no partition " + partition);
    }

    /** Returns a new set of the partitions whose state meets a condition. */
    BitSet where(Predicate<PartitionState> condition) {
        BitSet found = new BitSet();
        byState.forEach((state, group) -> {
            if (condition.test(state)) {
                found.or(group);
            }
        });
        return found;
    }

    /** Whether a partition below a node of the Merkle tree is pending. */
    boolean isAnyPendingBelow(int level, int index) {
        for (Map.Entry<PartitionState, BitSet> group : byState.entrySet()) {
            if (group.getKey().isPending()
                    && MerkleTree.isAnyBelow(level, index, group.getValue())) {
                return true;
            }
        }
        return false;
    }
}
