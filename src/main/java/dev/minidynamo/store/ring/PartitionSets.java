package dev.minidynamo.store.ring;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Operations on sets of partitions. They return new sets and leave their arguments unchanged. */
public final class PartitionSets {

    private PartitionSets() {}

    /** Returns the partitions from {@code first} up to, but without, {@code end}. */
    public static BitSet range(int first, int end) {
        BitSet all = new BitSet();
        all.set(first, end);
        return all;
    }

    public static BitSet and(BitSet a, BitSet b) {
        BitSet both = (BitSet) a.clone();
        both.and(b);
        return both;
    }

    public static BitSet without(BitSet a, BitSet b) {
        BitSet rest = (BitSet) a.clone();
        rest.andNot(b);
        return rest;
    }

    /**
     * Splits the partitions in {@code some} into groups. Two partitions are in the same group if
     * they belong to exactly the same of the {@code sets}. A decision that depends only on these
     * sets can then be made once for each group.
     */
    public static List<BitSet> alike(BitSet some, List<BitSet> sets) {
        List<BitSet> groups = List.of(some);
        for (BitSet set : sets) {
            List<BitSet> smaller = new ArrayList<>();
            for (BitSet group : groups) {
                smaller.add(and(group, set));
                smaller.add(without(group, set));
            }
            smaller.removeIf(BitSet::isEmpty);
            groups = smaller;
        }
        return groups;
    }
}
