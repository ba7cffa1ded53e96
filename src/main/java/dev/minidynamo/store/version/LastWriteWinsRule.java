package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

import java.util.Comparator;

/**
 * Decides which of two cells of a key is kept if neither has siblings: the last write wins.
 *
 * <p>Each replica decides alone, but all replicas must keep the same cell. So the order is total:
 * the higher {@link Version} wins. If the versions are equal, a tombstone wins, then the larger
 * bytes, then the larger content type, then the higher {@code expiresAtMillis}.
 */
public final class LastWriteWinsRule {

    private static final Comparator<Cell> ORDER =
            Comparator.comparing(Cell::version).thenComparing(LastWriteWinsRule::compareContents);

    private LastWriteWinsRule() {}

    /** Returns the cell that wins. For siblings, use {@link CellMerge}. */
    static <C extends Cell> C of(C a, C b) {
        return ORDER.compare(a, b) >= 0 ? a : b;
    }

    /**
     * Compares only the versions of two cells, without reading the cells. The result is positive if
     * the cell with {@code a} wins, negative if the cell with {@code b} wins, and 0 if the contents
     * must decide.
     */
    public static int compare(Version a, Version b) {
        return a.compareTo(b);
    }

    /**
     * Whether a cell with {@code timestamp} may replace a cell with the timestamp {@code held}. At
     * equal timestamps it may, because the rest of the version decides.
     */
    public static boolean mayReplace(long timestamp, long held) {
        return timestamp >= held;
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
