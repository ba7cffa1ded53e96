package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which values are kept when two copies of a key's siblings are merged. A value is kept if
 * the other copy has it too, or has not seen its write yet.
 *
 * <p>Example: n1 holds "bread" and "milk". n2 holds "cake", and the client that wrote "cake" had
 * read "bread". The merged copy has "milk" and "cake". It does not have "bread": n2 has seen
 * "bread" but no longer holds it, so "bread" was replaced.
 */
final class SiblingMergeRule {

    private SiblingMergeRule() {}

    /**
     * Returns the values that neither {@code a} nor {@code b} has replaced, in the order of their
     * versions.
     */
    static List<Cell.Live> of(Siblings a, Siblings b) {
        TreeMap<Version, Cell.Live> values = new TreeMap<>();
        addWhatRemains(a, b, values);
        addWhatRemains(b, a, values);
        return new ArrayList<>(values.values());
    }

    private static void addWhatRemains(
            Siblings from, Siblings other, Map<Version, Cell.Live> values) {
        for (Cell.Live value : from.values()) {
            Version write = value.version();
            if (other.holds(write) || !other.hasSeen(write)) {
                values.merge(write, value, LastWriteWinsRule::of);
            }
        }
    }
}
