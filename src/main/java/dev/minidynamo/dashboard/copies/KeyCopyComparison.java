package dev.minidynamo.dashboard.copies;

import static dev.minidynamo.dashboard.copies.LatestNodeCopiesReport.NONE;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.version.LastWriteWinsRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What each node has of one key, compared with all copies and hints that are known.
 *
 * @param owners the primaries, in the order of the preference list
 */
public record KeyCopyComparison(Key key, List<NodeId> owners, List<Holding> holdings) {

    /**
     * The time within which a write reaches every healthy node. The nodes also report at slightly
     * different moments, so copies that differ within this time after a write do not indicate a
     * fault.
     */
    static final long WRITE_MILLIS = 2_000;

    /** The copy and the hints of one node. */
    public record Holding(
            NodeId node,
            CopyState state,
            @Nullable CellPreview copy,
            @Nullable Change change,
            List<Hint> hints) {

        public boolean lacksWrite() {
            return state.lacksWrite();
        }

        /** Returns the copy and the cells of the hints. */
        public Stream<CellPreview> cells() {
            return Stream.concat(Stream.ofNullable(copy), hints.stream().map(Hint::cell));
        }
    }

    public static KeyCopyComparison of(
            Key key, List<NodeId> owners, Map<NodeId, LatestNodeCopiesReport> nodes) {
        List<CellPreview> cells = readableCells(key, nodes);
        List<Holding> holdings = new ArrayList<>();
        nodes.forEach((node, copies) -> {
            KeyState keyState =
                    copies.keys()
                            .getOrDefault(key, new KeyState(key.bytes(), null, null, List.of()));
            CopyState state =
                    copies.knows(key)
                            ? CopyState.of(keyState.copy(), owners.contains(node), cells)
                            : CopyState.UNKNOWN;
            holdings.add(
                    new Holding(node, state, keyState.copy(), keyState.change(), keyState.hints()));
        });
        return new KeyCopyComparison(key, owners, holdings).allowingForWriteUnderWay(nodes);
    }

    /** Marks the owners that lack a write as pending, if that write may still be on its way. */
    private KeyCopyComparison allowingForWriteUnderWay(Map<NodeId, LatestNodeCopiesReport> nodes) {
        long now =
                nodes.values().stream().mapToLong(LatestNodeCopiesReport::atMillis).max().orElse(0);
        long writtenMillis =
                holdings.stream()
                        .mapToLong(holding ->
                                writtenMillis(holding, nodes.getOrDefault(holding.node, NONE)))
                        .max()
                        .orElse(0);
        List<Holding> adjusted = new ArrayList<>();
        for (Holding holding : holdings) {
            LatestNodeCopiesReport report = nodes.getOrDefault(holding.node, NONE);
            boolean pending =
                    holding.lacksWrite()
                            && owners.contains(holding.node)
                            && !hasHintFor(holding.node)
                            && report.isRecent(now)
                            && report.atMillis() - writtenMillis < WRITE_MILLIS;
            adjusted.add(
                    pending
                            ? new Holding(
                                    holding.node,
                                    CopyState.PENDING,
                                    holding.copy,
                                    holding.change,
                                    holding.hints)
                            : holding);
        }
        return new KeyCopyComparison(key, owners, adjusted);
    }

    private boolean hasHintFor(NodeId node) {
        return holdings.stream()
                .flatMap(holding -> holding.hints.stream())
                .anyMatch(hint -> hint.target().equals(node));
    }

    /**
     * Returns the time at which the latest client write in this holding reached the node; 0 if
     * there is none. Writes that another copy or hint has replaced are ignored.
     */
    private long writtenMillis(Holding holding, LatestNodeCopiesReport report) {
        long last = writtenMillis(holding.copy, holding.change, report);
        for (Hint hint : holding.hints) {
            last = Math.max(last, writtenMillis(hint.cell(), hint.change(), report));
        }
        return last;
    }

    private long writtenMillis(
            @Nullable CellPreview cell, @Nullable Change change, LatestNodeCopiesReport report) {
        if (cell == null || isReplaced(cell)) {
            return 0;
        }
        if (change != null) {
            return change.cause() == Cause.CLIENT ? report.timeOf(change) : 0;
        }
        // A busy node no longer remembers when the copy changed, so the time of the version is
        // used, unless it lies in the future.
        long millis = cell.version().wallMillis();
        return millis < report.atMillis() + WRITE_MILLIS ? millis : 0;
    }

    private static List<CellPreview> readableCells(
            Key key, Map<NodeId, LatestNodeCopiesReport> nodes) {
        List<CellPreview> cells = new ArrayList<>();
        for (LatestNodeCopiesReport node : nodes.values()) {
            KeyState keyState = node.keys().get(key);
            if (keyState != null) {
                if (keyState.copy() != null) {
                    cells.add(keyState.copy());
                }
                keyState.hints().forEach(hint -> cells.add(hint.cell()));
            }
        }
        cells.removeIf(CellPreview::unreadable);
        return cells;
    }

    /**
     * Describes a node's copy of a key as the dashboard shows it.
     *
     * @param cart whether each value is listed with its own version
     */
    public KeyCopy describe(Holding holding, boolean cart) {
        List<KeyCopy.Hint> hints = holding.hints.stream().map(this::describe).toList();
        return KeyCopy.of(holding.node, owners, holding.state, holding.copy, cart, hints);
    }

    private KeyCopy.Hint describe(Hint hint) {
        CellPreview cell = hint.cell();
        return new KeyCopy.Hint(
                hint.target().value(),
                ValueLabel.of(cell),
                KeyCopy.Written.of(cell.version()),
                isReplaced(cell));
    }

    /** Whether another copy or hint replaces this one. */
    public boolean isReplaced(CellPreview cell) {
        return !cell.unreadable() && cell.isReplacedAmong(readableCells());
    }

    private List<CellPreview> readableCells() {
        return holdings.stream()
                .flatMap(Holding::cells)
                .filter(cell -> !cell.unreadable())
                .toList();
    }

    /**
     * Returns the copy with the newest version. If several copies of a cart have this version,
     * prefers a copy that no other copy or hint replaces.
     */
    public Optional<CellPreview> newestCopy() {
        return holdings.stream()
                .flatMap(holding -> Stream.ofNullable(holding.copy))
                .max(
                        Comparator.comparing(CellPreview::version, LastWriteWinsRule::compare)
                                .thenComparing(copy -> !copy.unreadable() && !isReplaced(copy)));
    }

    /** Whether an owner is known to lack a write. */
    public boolean differs() {
        return holdings.stream()
                .anyMatch(holding -> owners.contains(holding.node) && holding.lacksWrite());
    }

    public boolean hasHints() {
        return holdings.stream().anyMatch(holding -> !holding.hints.isEmpty());
    }

    /**
     * Whether the key may have a value. This is true if some node has a value that no other copy or
     * hint replaces. It is also true if the copy of an owner is unknown or unreadable.
     */
    public boolean mayHaveValue() {
        List<CellPreview> cells = readableCells();
        return cells.stream().anyMatch(cell -> cell.hasValueAmong(cells))
                || holdings.stream()
                        .filter(holding -> owners.contains(holding.node))
                        .map(Holding::state)
                        .anyMatch(CopyState::isUncertain);
    }

    /** Whether the newest known write of the key is a delete, or has expired. */
    public boolean isGone() {
        List<CellPreview> cells = readableCells();
        return !cells.isEmpty() && cells.stream().noneMatch(cell -> cell.hasValueAmong(cells));
    }

    /** Whether no node is known to have a copy or a hint. */
    boolean isNowhere() {
        return !hasHints() && holdings.stream().allMatch(holding -> holding.copy == null);
    }
}
