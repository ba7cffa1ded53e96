package dev.minidynamo.server.inspect;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the nodes have answered about one key, and what follows from their answers.
 *
 * @param cart whether the key keeps concurrent values
 * @param nowMillis the one time by which the values of all copies count as expired or not
 * @param entries each node's reply to {@code Inspect}, which has versions but no values
 * @param cells the replies to a read of a node's own copy, from the nodes that were asked
 * @param withHints the replies to a read that merges a node's copy with its hints
 */
record KeyInspection(
        Key key,
        List<NodeId> owners,
        boolean cart,
        long nowMillis,
        Map<NodeId, Reply> entries,
        Map<NodeId, Reply> cells,
        Map<NodeId, Reply> withHints) {

    /** The label of a hint whose value no node has returned. */
    private static final ValueLabel UNREAD = new ValueLabel("a value", false);

    List<KeyReplicasReport.Replica> replicas() {
        return new KeyReplicasReportBuilder(entries, cart ? cells : Map.of()).replicas();
    }

    /** Describes the copy and the hints of each node that was asked. */
    List<KeyCopy> copies() {
        List<CellPreview> all = new ArrayList<>();
        for (NodeId node : entries.keySet()) {
            Stream.ofNullable(copyOn(node)).filter(copy -> !copy.unreadable()).forEach(all::add);
            hintsOn(node).forEach(hint -> Stream.ofNullable(cellOf(node, hint)).forEach(all::add));
        }
        return entries.keySet().stream().map(node -> describe(node, all)).toList();
    }

    private KeyCopy describe(NodeId node, List<CellPreview> all) {
        if (entries.get(node) instanceof Reply.Failed) {
            return KeyCopy.unreported(node, owners, CopyState.UNREACHABLE);
        }
        CellPreview copy = copyOn(node);
        return KeyCopy.of(
                node,
                owners,
                hasReported(node)
                        ? CopyState.of(copy, owners.contains(node), all)
                        : CopyState.UNKNOWN,
                copy,
                cart,
                hintsOn(node).stream().map(hint -> describe(node, hint, all)).toList());
    }

    private KeyCopy.Hint describe(NodeId keeper, Reply.HeldHint hint, List<CellPreview> all) {
        CellPreview cell = cellOf(keeper, hint);
        Cell.Live written = valueWith(hint.version());
        ValueLabel label =
                written != null
                        ? ValueLabel.newest(preview(written))
                        : hint.tombstone() ? ValueLabel.DELETED : UNREAD;
        return new KeyCopy.Hint(
                hint.target().value(),
                List.of(label),
                KeyCopy.Written.of(hint.version()),
                cell != null && cell.isReplacedAmong(all));
    }

    /**
     * Whether readers would get different values or versions from the owners that have reported. A
     * tombstone, an expired value and no copy at all count as equal.
     */
    boolean differs() {
        List<NodeId> reported = owners.stream().filter(this::hasReported).toList();
        Stream<List<Cell.Live>> contents =
                reported.stream()
                        .flatMap(node -> found(cells.get(node)))
                        .map(cell -> Siblings.of(cell).shownAt(nowMillis));
        return reported.stream().map(this::liveVersionsOn).distinct().count() > 1
                || contents.distinct().count() > 1;
    }

    /**
     * Whether the difference that an earlier inspection has shown is still there. A key that
     * clients keep writing can differ at every inspection, but each time by another write that is
     * just arriving. So it counts only if an owner still lacks a write of the earlier inspection.
     */
    boolean stillDiffers(KeyInspection earlier) {
        List<CellPreview> writes =
                owners.stream()
                        .flatMap(owner -> Stream.ofNullable(earlier.copyOn(owner)))
                        .filter(copy -> !copy.unreadable())
                        .toList();
        List<NodeId> reported = owners.stream().filter(this::hasReported).toList();
        boolean unchanged =
                reported.stream().allMatch(id -> Objects.equals(copyOn(id), earlier.copyOn(id)));
        return differs() && (unchanged || reported.stream().anyMatch(id -> lacks(id, writes)));
    }

    private boolean lacks(NodeId node, List<CellPreview> writes) {
        CellPreview copy = copyOn(node);
        return copy == null || copy.unreadable() || !writes.stream().allMatch(copy::includes);
    }

    /** Returns the owners that were asked, but have not said what they hold. */
    List<NodeId> silentOwners() {
        return owners.stream().filter(id -> entries.containsKey(id) && !hasReported(id)).toList();
    }

    /** The version of a cart does not say which values it has, so the cart must have been read. */
    private boolean hasReported(NodeId node) {
        return entries.get(node) instanceof Reply.Inspected held
                && (!cart
                        || held.own() == null
                        || cells.get(node) instanceof Reply.Missing
                        || copyOn(node) != null);
    }

    private List<Version> liveVersionsOn(NodeId node) {
        CellPreview copy = copyOn(node);
        return copy == null
                ? List.of()
                : copy.alive().stream().map(CellPreview.Value::version).toList();
    }

    /** Returns a node's copy; null if it has none, or has not reported it. */
    private @Nullable CellPreview copyOn(NodeId node) {
        Reply read = cells.get(node);
        if (read instanceof Reply.Found(Cell cell)) {
            return preview(cell);
        }
        if (read instanceof Reply.Missing
                || !(entries.get(node) instanceof Reply.Inspected held)
                || held.own() == null) {
            return null;
        }
        Reply.PageEntry own = held.own();
        if (read != null && read.isRefusal(Reply.Reason.UNREADABLE)) {
            return new CellPreview(own.version(), List.of(), List.of(), /* unreadable= */ true);
        }
        boolean expired = nowMillis >= own.deadSinceMillis();
        return cart ? null : unread(own.version(), held.tombstone(), own.valueBytes(), expired);
    }

    private List<Reply.HeldHint> hintsOn(NodeId node) {
        return entries.get(node) instanceof Reply.Inspected held ? held.hints() : List.of();
    }

    /**
     * Returns what a hint adds to the comparison. For a cart, this is the merge of the keeper's
     * hints and copy; null if the keeper has not returned it.
     */
    private @Nullable CellPreview cellOf(NodeId keeper, Reply.HeldHint hint) {
        return cart
                ? found(withHints.get(keeper)).map(this::preview).findFirst().orElse(null)
                : unread(hint.version(), hint.tombstone(), 0, /* expired= */ false);
    }

    /**
     * Returns a cell of which a node has given only the version. Another node may have its value.
     */
    private CellPreview unread(Version version, boolean tombstone, int bytes, boolean expired) {
        Cell.Live value = tombstone ? null : valueWith(version);
        if (value != null) {
            return preview(value);
        }
        List<CellPreview.Value> values =
                tombstone
                        ? List.of()
                        : List.of(new CellPreview.Value(version, null, bytes, expired, false));
        return new CellPreview(version, List.of(), values, /* unreadable= */ false);
    }

    private Cell.@Nullable Live valueWith(Version version) {
        return Stream.concat(cells.values().stream(), withHints.values().stream())
                .flatMap(KeyInspection::found)
                .flatMap(cell -> Siblings.of(cell).values().stream())
                .filter(value -> value.version().equals(version))
                .findFirst()
                .orElse(null);
    }

    private static Stream<Cell> found(@Nullable Reply reply) {
        return reply instanceof Reply.Found(Cell cell) ? Stream.of(cell) : Stream.of();
    }

    private CellPreview preview(Cell cell) {
        return CellPreview.forTerminal(cell, nowMillis);
    }
}
