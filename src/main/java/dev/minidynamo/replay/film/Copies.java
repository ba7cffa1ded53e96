package dev.minidynamo.replay.film;

import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.Version;
import dev.minidynamo.model.protocol.Reply;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.replay.notes.Note;
import dev.minidynamo.replay.order.Exchange;
import dev.minidynamo.replay.order.History;
import dev.minidynamo.simulator.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Knows which value each node had at each time, and the value of each version. */
final class Copies {

    /** The time in which a node has stored a value that was sent to it. */
    private static final long STORING_MICROS = 5_000_000;

    /** The time after which a message counts as late. */
    static final long LATE_MICROS = 500_000;

    private record Place(NodeId node, Key key) {}

    private record Delivered(Cell cell, long micros) {}

    private final Map<Place, TreeMap<Long, @Nullable Cell>> held = new HashMap<>();
    private final Map<Place, Delivered> delivered = new HashMap<>();
    private final Map<Version, Cell> cells = new HashMap<>();

    /** The time at which each node is first known to have stored a version. */
    private final Map<Version, Map<NodeId, Long>> stored = new HashMap<>();

    /** For each version and node: the time of the first hint or repair for that node. */
    private final Map<Version, Map<NodeId, Long>> missed = new HashMap<>();

    /** The versions that clients wrote within the history. */
    private final Set<Version> written = new HashSet<>();

    Copies(History history) {
        for (Exchange one : history.exchanges()) {
            if (one.request() instanceof Request.Write write) {
                learn(write.cell());
                if (write.cause() == Request.Cause.CLIENT) {
                    written.add(write.cell().version());
                }
                if (write.hintFor() == null && one.reply() instanceof Reply.Written) {
                    note(stored, one.to(), write.cell().version(), one.replied());
                    if (write.cause() != Request.Cause.CLIENT) {
                        note(missed, one.to(), write.cell().version(), one.replied());
                    }
                }
            }
            if (one.reply() instanceof Reply.Found(Cell cell)) {
                learn(cell);
            }
        }
        for (History.Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Holds holds) {
                if (holds.copy() != null) {
                    learn(holds.copy());
                    note(stored, dated.node(), holds.copy().version(), dated.micros());
                }
                gets(dated.node(), holds.key(), holds.copy(), dated.micros());
                holds.hints()
                        .forEach(hint ->
                                note(missed, hint.target(), hint.version(), dated.micros()));
            } else if (dated.note() instanceof Note.Copied copied) {
                learn(copied.cell());
                note(missed, copied.to(), copied.cell().version(), dated.micros());
            }
        }
    }

    /**
     * Remembers the first cell with a version, which is the write itself. Later ones can also
     * include other siblings.
     */
    private void learn(Cell cell) {
        cells.putIfAbsent(cell.version(), cell);
    }

    private static void note(
            Map<Version, Map<NodeId, Long>> times, NodeId node, Version version, long micros) {
        times.computeIfAbsent(version, _ -> new TreeMap<>()).merge(node, micros, Math::min);
    }

    /** Returns the nodes that stored a write in time, without a hint or repair. */
    List<String> storedInTime(Version write, long answeredMicros) {
        long late = answeredMicros + LATE_MICROS;
        Map<NodeId, Long> lacking = missed.getOrDefault(write, Map.of());
        return stored.getOrDefault(write, Map.of()).entrySet().stream()
                .filter(one -> one.getValue() < late)
                .filter(one -> lacking.getOrDefault(one.getKey(), late) >= late)
                .map(one -> one.getKey().value())
                .toList();
    }

    /** Returns all known cells. */
    Iterable<Cell> cells() {
        return cells.values();
    }

    /** Returns the key with the value of a version, or the key alone if the value is unknown. */
    String what(Key key, Version version) {
        Cell cell = cells.get(version);
        return cell == null ? key.toString() : Words.assignment(key, cell);
    }

    /**
     * Returns the part of a node's first note about a key that was there before the history. A
     * client's write within the history cannot have been there.
     */
    Note.Holds earlier(Note.Holds first) {
        Cell copy = first.copy();
        return new Note.Holds(
                first.key(),
                copy == null || written.contains(copy.version()) ? null : copy,
                first.hints().stream().filter(hint -> !written.contains(hint.version())).toList());
    }

    /** Records that a value was sent to a node, which will store it soon. */
    void delivers(NodeId node, Key key, Cell cell, long micros) {
        delivered.put(new Place(node, key), new Delivered(cell, micros));
    }

    /** Records what a node has from a time on; null means nothing. */
    private void gets(NodeId node, Key key, @Nullable Cell cell, long micros) {
        held.computeIfAbsent(new Place(node, key), _ -> new TreeMap<>()).put(micros, cell);
    }

    /**
     * Returns what a node had before a time or was already being sent, if this includes the cell;
     * otherwise null.
     */
    @Nullable Cell including(Cell cell, NodeId node, Key key, long micros) {
        Delivered last = delivered.get(new Place(node, key));
        if (last != null && micros - last.micros < STORING_MICROS && includes(last.cell, cell)) {
            return last.cell;
        }
        var before = held.getOrDefault(new Place(node, key), new TreeMap<>()).lowerEntry(micros);
        return before != null && includes(before.getValue(), cell) ? before.getValue() : null;
    }

    private static boolean includes(@Nullable Cell copy, Cell cell) {
        if (copy instanceof Siblings all) {
            return Siblings.of(cell).values().stream()
                            .allMatch(value -> all.hasSeen(value.version()))
                    && all.hasSeen(cell.version());
        }
        return copy != null && !cell.version().isNewerThan(copy.version());
    }
}
