package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

import java.util.Comparator;

/**
 * Decides which of two cells is kept, like the class {@code LastWriteWinsRule} in {@code src/main}.
 * This version is for browsers, where visitors of the lessons can replace the rule with their own.
 */
public final class LastWriteWinsRule {

    private static final Comparator<Cell> ORDER =
            Comparator.comparing(Cell::version).thenComparing(LastWriteWinsRule::compareContents);

    private LastWriteWinsRule() {}

    static <C extends Cell> C of(C a, C b) {
        if (VisitorRule.replaces(RuleExercise.WINNER) && !a.equals(b)) {
            return VisitorRule.keepsFirst(a, b) ? a : b;
        }
        return ORDER.compare(a, b) >= 0 ? a : b;
    }

    /**
     * Compares only the versions of two cells. Returns 0 if a visitor's rule decides, because that
     * rule needs the cells.
     */
    public static int compare(Version a, Version b) {
        return VisitorRule.replaces(RuleExercise.WINNER) ? 0 : a.compareTo(b);
    }

    public static boolean mayReplace(long timestamp, long held) {
        return VisitorRule.replaces(RuleExercise.WINNER) || timestamp >= held;
    }

    private static int compareContents(Cell a, Cell b) {
        if (a instanceof Cell.Live x && b instanceof Cell.Live y) {
            int order = Bytes.compare(x.value(), y.value());
            if (order == 0) {
                order = x.contentType().compareTo(y.contentType());
            }
            return order == 0 ? Long.compare(x.expiresAtMillis(), y.expiresAtMillis()) : order;
        }
        return Boolean.compare(a instanceof Cell.Tombstone, b instanceof Cell.Tombstone);
    }
}
