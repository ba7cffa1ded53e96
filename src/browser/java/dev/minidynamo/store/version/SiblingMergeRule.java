package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

import java.util.List;
import java.util.TreeMap;

/** Lets a visitor's function decide instead of the store's rule, {@code OwnSiblingMergeRule}. */
final class SiblingMergeRule {

    private SiblingMergeRule() {}

    static List<Cell.Live> of(Siblings a, Siblings b) {
        if (!VisitorRule.replaces(RuleExercise.MERGE)) {
            return OwnSiblingMergeRule.of(a, b);
        }
        TreeMap<Version, Cell.Live> values = new TreeMap<>();
        a.values().forEach(value -> values.merge(value.version(), value, LastWriteWinsRule::of));
        b.values().forEach(value -> values.merge(value.version(), value, LastWriteWinsRule::of));
        return VisitorRule.remaining(a, b, List.copyOf(values.values()));
    }
}
