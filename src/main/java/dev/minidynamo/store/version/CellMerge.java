package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.List;

/**
 * Merges two cells of a key. Every node uses this rule, whatever the reason for the merge.
 *
 * <p>Of two cells without siblings, {@link LastWriteWinsRule} decides which one is kept. Of {@link
 * Siblings}, {@link SiblingMergeRule} decides which values are kept. If a cell without siblings is
 * merged with siblings, it counts as a write that has seen all writes before it.
 *
 * <p>{@link #join} is commutative, associative and idempotent. So all nodes end up with the same
 * cell, in whatever order the cells arrive.
 */
public final class CellMerge {

    private CellMerge() {}

    /** Merges two cells. Returns the object {@code a} itself if {@code b} adds nothing to it. */
    public static Cell join(Cell a, Cell b) {
        if (!(a instanceof Siblings) && !(b instanceof Siblings)) {
            return LastWriteWinsRule.of(a, b);
        }
        Cell joined = join(Siblings.of(a), Siblings.of(b));
        if (joined.equals(a)) {
            return a;
        }
        return joined.equals(b) ? b : joined;
    }

    /** Whether {@code b} adds nothing to {@code a}. */
    @SuppressWarnings("ReferenceEquality") // join returns the object a if b adds nothing
    public static boolean includes(Cell a, Cell b) {
        return join(a, b) == a;
    }

    private static Cell join(Siblings a, Siblings b) {
        Version floor = a.floor().isNewerThan(b.floor()) ? a.floor() : b.floor();
        List<Version> seen = Siblings.latest(floor, a.seen(), b.seen());
        return simplest(floor, seen, SiblingMergeRule.of(a, b));
    }

    /**
     * Returns the value or tombstone that {@link Siblings#of} converts to these siblings. If there
     * is none, returns the siblings.
     */
    private static Cell simplest(Version floor, List<Version> seen, List<Cell.Live> values) {
        if (seen.isEmpty() && values.isEmpty()) {
            return new Cell.Tombstone(floor);
        }
        boolean ordinary =
                seen.isEmpty() && values.size() == 1 && values.getFirst().version().equals(floor);
        return ordinary ? values.getFirst() : new Siblings(floor, seen, values);
    }
}
