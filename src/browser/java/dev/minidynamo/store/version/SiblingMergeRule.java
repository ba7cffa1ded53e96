package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Decides which siblings are kept in a merge, like the class {@code SiblingMergeRule} in {@code
 * src/main}. This version is for browsers, where visitors of the lessons can replace the rule with
 * their own.
 */
final class SiblingMergeRule {

    private SiblingMergeRule() {}

    static List<Cell.Live> of(Siblings a, Siblings b) {
        TreeMap<Version, Cell.Live> values = new TreeMap<>();
        a.values().forEach(value -> values.merge(value.version(), value, LastWriteWinsRule::of));
        b.values().forEach(value -> values.merge(value.version(), value, LastWriteWinsRule::of));
        List<Cell.Live> all = new ArrayList<>(values.values());
        if (VisitorRule.replaces(RuleExercise.MERGE)) {
            return VisitorRule.remaining(a, b, all);
        }
        all.removeIf(value -> isReplaced(value, a) || isReplaced(value, b));
        return all;
    }

    private static boolean isReplaced(Cell.Live value, Siblings by) {
        Version write = value.version();
        return by.hasSeen(write) && by.values().stream().noneMatch(v -> v.version().equals(write));
    }
}
