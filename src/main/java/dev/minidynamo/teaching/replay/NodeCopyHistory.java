package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.CellMerge;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Records which copy each node had at each time, and the value of each version. Both the pictures
 * and the sentences of a replay come from here, so that they agree.
 */
final class NodeCopyHistory {

    /** The time after which a message counts as late. */
    static final long LATE_MICROS = 500_000;

    /**
     * The time that is given to copies and hints that existed before the recorded history began.
     */
    static final long ALWAYS = Long.MIN_VALUE;

    /** From this time on, a node has this copy of a key; null means nothing. */
    record Change(long micros, NodeId node, Key key, @Nullable Cell copy) {}

    private final Map<Key, Map<NodeId, TreeMap<Long, Change>>> held = new LinkedHashMap<>();
    private final Map<Version, Reply.KeyCell> cells = new LinkedHashMap<>();

    /** The versions that clients wrote within the history, and when they were first sent. */
    private final Map<Version, Long> written = new HashMap<>();

    NodeCopyHistory(MergedReplayNotes history) {
        history.exchanges().forEach(this::learn);
        Map<Integer, Long> starts = new HashMap<>();
        history.runs().forEach(run -> starts.put(run.process(), run.firstMicros()));
        Set<List<Object>> looked = new HashSet<>();
        for (MergedReplayNotes.TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Holds(var key, var copy, _)) {
                Change noted = new Change(timed.micros(), timed.node(), key, copy);
                if (looked.add(List.of(timed.process(), key))) {
                    backdate(noted, starts.getOrDefault(timed.process(), noted.micros));
                }
                add(noted);
            } else if (timed.note() instanceof Note.Copied(var key, _, var cell)) {
                learn(key, cell);
            }
        }
        history.exchanges().stream()
                .sorted(Comparator.comparingLong(RecordedRequestAndReply::replied))
                .forEach(this::addUnlessNoted);
    }

    private void learn(RecordedRequestAndReply exchange) {
        if (exchange.request() instanceof Request.Write write) {
            learn(exchange.key(), write.cell());
            if (write.cause() == Request.Cause.CLIENT) {
                written.putIfAbsent(write.cell().version(), exchange.sent());
            }
        }
        if (exchange.reply() instanceof Reply.Found(Cell cell)) {
            learn(exchange.key(), cell);
        }
    }

    /**
     * Remembers the first cell with a version, which is the write itself. Later ones can also
     * include other siblings. A ballot or a proposal only shares the write's version.
     */
    private void learn(Key key, Cell cell) {
        if (!key.isHidden()) {
            cells.putIfAbsent(cell.version(), new Reply.KeyCell(key, cell));
        }
    }

    /**
     * Extends the first note of a process about a key back in time. The process is assumed to have
     * had the copy since its start, and the node to have always had it if nothing earlier is known.
     * A copy is never dated before the client's write that created it.
     */
    private void backdate(Change first, long startMicros) {
        boolean unknown = timeline(first.node, first.key).isEmpty();
        for (long from : unknown ? List.of(ALWAYS, startMicros) : List.of(startMicros)) {
            if (first.copy == null || written.getOrDefault(first.copy.version(), ALWAYS) <= from) {
                add(new Change(from, first.node, first.key, first.copy));
            }
        }
    }

    /**
     * Records the copy that results from a write that a node has acknowledged, unless the node's
     * own notes show it. This is needed if those notes were lost.
     */
    private void addUnlessNoted(RecordedRequestAndReply exchange) {
        if (exchange.request() instanceof Request.Write(var key, var cell, _, var hintFor)
                && hintFor == null
                && exchange.reply() instanceof Reply.Written) {
            Cell before = at(exchange.to(), key, exchange.replied());
            boolean clearsProposal =
                    before != null
                            && key.isHidden()
                            && cell.equals(Proposal.clearedUpTo(before.version()));
            if (clearsProposal || !includes(before, cell)) {
                Cell now = before == null ? cell : CellMerge.join(before, cell);
                add(new Change(exchange.replied(), exchange.to(), key, now));
            }
        }
    }

    private void add(Change change) {
        held.computeIfAbsent(change.key, _ -> new TreeMap<>())
                .computeIfAbsent(change.node, _ -> new TreeMap<>())
                .put(change.micros, change);
        if (change.copy != null) {
            learn(change.key, change.copy);
        }
    }

    private NavigableMap<Long, Change> timeline(NodeId node, Key key) {
        return held.getOrDefault(key, Map.of()).getOrDefault(node, new TreeMap<>());
    }

    List<Change> changes() {
        return held.values().stream()
                .flatMap(ofKey -> ofKey.values().stream())
                .flatMap(timeline -> timeline.values().stream())
                .toList();
    }

    /** Returns the nodes whose copies of a key are known. */
    Set<NodeId> nodes(Key key) {
        return held.getOrDefault(key, Map.of()).keySet();
    }

    /** Returns the copy that a node had at a time, or null if it had none or this is unknown. */
    @Nullable Cell at(NodeId node, Key key, long micros) {
        Map.Entry<Long, Change> last = timeline(node, key).floorEntry(micros);
        return last == null ? null : last.getValue().copy;
    }

    /**
     * Returns the first time from {@code micros} on at which a node gets a copy that passes a test,
     * or {@link RecordedRequestAndReply#NEVER}.
     */
    long gets(NodeId node, Key key, long micros, Predicate<Cell> isWanted) {
        return timeline(node, key).tailMap(micros).values().stream()
                .filter(change -> change.copy != null && isWanted.test(change.copy))
                .mapToLong(Change::micros)
                .findFirst()
                .orElse(RecordedRequestAndReply.NEVER);
    }

    Iterable<Reply.KeyCell> cells() {
        return cells.values();
    }

    /** Returns the content of a hint, or null if it is unknown. */
    @Nullable Cell cellOf(Note.Hint hint) {
        Reply.KeyCell known = cells.get(hint.version());
        return hint.siblings() != null ? hint.siblings() : known == null ? null : known.cell();
    }

    /**
     * Returns those hints in a node's first note about a key that existed before the recorded
     * history began. This excludes the hints for writes that clients sent within the history.
     */
    List<Note.Hint> earlierHints(Note.Holds first) {
        return first.hints().stream().filter(hint -> !written.containsKey(hint.version())).toList();
    }

    /** Whether a copy has seen all writes of a cell. */
    static boolean includes(@Nullable Cell copy, Cell cell) {
        if (copy == null) {
            return false;
        }
        Siblings all = Siblings.of(copy);
        Siblings part = Siblings.of(cell);
        return all.hasSeen(part.floor()) && part.seen().stream().allMatch(all::hasSeen);
    }
}
