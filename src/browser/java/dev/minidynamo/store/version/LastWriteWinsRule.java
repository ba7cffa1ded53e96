package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

/** Lets a visitor's function decide instead of the store's rule, {@code OwnLastWriteWinsRule}. */
public final class LastWriteWinsRule {

    private LastWriteWinsRule() {}

    static <C extends Cell> C of(C a, C b) {
        if (VisitorRule.replaces(RuleExercise.WINNER) && !a.equals(b)) {
            return VisitorRule.keepsFirst(a, b) ? a : b;
        }
        return OwnLastWriteWinsRule.of(a, b);
    }

    /**
     * Compares only the versions of two cells. Returns 0 if a visitor's rule decides, because that
     * rule needs the cells.
     */
    public static int compare(Version a, Version b) {
        return VisitorRule.replaces(RuleExercise.WINNER) ? 0 : OwnLastWriteWinsRule.compare(a, b);
    }

    public static boolean mayReplace(long timestamp, long held) {
        return VisitorRule.replaces(RuleExercise.WINNER)
                || OwnLastWriteWinsRule.mayReplace(timestamp, held);
    }
}
