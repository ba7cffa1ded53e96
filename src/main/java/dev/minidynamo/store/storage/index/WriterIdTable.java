package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.RuntimeAssertions;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A table that numbers the pairs of writer and incarnation, so that an entry of the index needs
 * only 20 bits for its pair.
 *
 * <p>A single write of a key with siblings can have an incarnation of its own for a while, so there
 * may be many pairs. Numbers that no entry uses are given to new pairs.
 */
final class WriterIdTable {

    static final int MAX_WRITERS = 1 << 20;

    /** A table of this size takes about a megabyte. */
    static final int MIN_REUSE_AT = 1 << 14;

    private final List<Writer> writers = new ArrayList<>();
    private final Map<Writer, Integer> numbers = new HashMap<>();

    /** The numbers that no entry uses, and that new pairs can get. */
    private final BitSet free = new BitSet();

    /** Doubles with the numbers in use, so that the index is rarely searched for unused ones. */
    private int reuseAt = MIN_REUSE_AT;

    record Writer(NodeId node, int incarnation) {}

    List<Writer> all() {
        return writers;
    }

    Version version(int number, long timestamp) {
        Writer writer = writers.get(number);
        return new Version(timestamp, writer.node, writer.incarnation);
    }

    int numberOf(NodeId node, int incarnation) {
        Writer writer = new Writer(node, incarnation);
        Integer known = numbers.get(writer);
        if (known != null) {
            free.clear(known);
            return known;
        }
        int number = free.nextSetBit(0);
        if (number < 0) {
            number = writers.size();
            RuntimeAssertions.check(
                    number < MAX_WRITERS, "a store knows at most 1,048,576 writers");
            writers.add(writer);
        } else {
            free.clear(number);
            numbers.remove(writers.set(number, writer));
        }
        numbers.put(writer, number);
        return number;
    }

    boolean isFilling() {
        return writers.size() - free.cardinality() >= reuseAt;
    }

    /**
     * Releases all numbers except {@code used}, so that new pairs can get them. Must not be called
     * while a snapshot is being written, which may still need a pair that no entry uses any more.
     */
    void reuseAllBut(BitSet used) {
        free.set(0, writers.size());
        free.andNot(used);
        reuseAt =
                Math.max(
                        MIN_REUSE_AT, Math.min(2 * used.cardinality(), MAX_WRITERS - MIN_REUSE_AT));
    }
}
