package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the nodes that have received a client's write directly, and not through a later delivery of
 * a hint or a repair.
 */
final class WriteHolderFinder {

    /** The first time at which something happened, for each version and node. */
    private static final class FirstTimes {
        private final Map<Version, Map<NodeId, Long>> times = new HashMap<>();

        void add(Version version, NodeId node, long micros) {
            times.computeIfAbsent(version, _ -> new TreeMap<>()).merge(node, micros, Math::min);
        }

        List<NodeId> before(Version version, long micros) {
            return times.getOrDefault(version, Map.of()).entrySet().stream()
                    .filter(entry -> entry.getValue() < micros)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private final NodeCopyHistory copies;
    private final FirstTimes acknowledged = new FirstTimes();
    private final FirstTimes keptAsHint = new FirstTimes();

    /** The keepers that have acknowledged a hint, but keep a newer one instead. */
    private final FirstTimes supersededAsHint = new FirstTimes();

    /** The hints that were noted, by keeper, key and target, and then by time. */
    private final Map<List<Object>, TreeMap<Long, Note.Hint>> hints = new HashMap<>();

    WriteHolderFinder(MergedReplayNotes history, NodeCopyHistory copies) {
        this.copies = copies;
        for (MergedReplayNotes.TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Holds holds && !holds.key().isHidden()) {
                holds.hints().forEach(hint -> add(timed, holds.key(), hint));
            }
        }
        for (RecordedRequestAndReply exchange : history.exchanges()) {
            if (exchange.request() instanceof Request.Write write
                    && !write.key().isHidden()
                    && write.cause() == Request.Cause.CLIENT
                    && exchange.reply() instanceof Reply.Written) {
                timesOf(exchange, write)
                        .add(write.cell().version(), exchange.to(), exchange.replied());
            }
        }
    }

    private void add(MergedReplayNotes.TimedNote timed, Key key, Note.Hint hint) {
        hints.computeIfAbsent(List.of(timed.node(), key, hint.target()), _ -> new TreeMap<>())
                .put(timed.micros(), hint);
        keptAsHint.add(hint.version(), timed.node(), timed.micros());
        if (hint.siblings() != null) {
            hint.siblings()
                    .values()
                    .forEach(
                            value -> keptAsHint.add(value.version(), timed.node(), timed.micros()));
        }
    }

    /**
     * Returns the table in which an acknowledged write is recorded: that of copies, of hints, or of
     * hints that a newer hint has superseded.
     */
    private FirstTimes timesOf(RecordedRequestAndReply exchange, Request.Write write) {
        if (write.hintFor() == null) {
            return acknowledged;
        }
        Map.Entry<Long, Note.Hint> kept =
                hints.getOrDefault(
                                List.of(exchange.to(), exchange.key(), write.hintFor()),
                                new TreeMap<>())
                        .floorEntry(exchange.replied());
        return kept != null && replaces(kept.getValue(), write.cell())
                ? supersededAsHint
                : keptAsHint;
    }

    private static boolean replaces(Note.Hint hint, Cell write) {
        return hint.siblings() == null
                ? !(write instanceof Siblings) && hint.version().isNewerThan(write.version())
                : write.hasValue()
                        && hint.siblings().hasSeen(write.version())
                        && !hint.siblings().holds(write.version());
    }

    /**
     * Returns the nodes on which a write is stored. Its coordinator received the write at {@code
     * askedMicros} and answered at {@code answeredMicros}.
     */
    ReplayEvent.Storage locate(
            NodeId coordinator, Key key, Version write, long askedMicros, long answeredMicros) {
        long late = answeredMicros + NodeCopyHistory.LATE_MICROS;
        Set<NodeId> stored = new TreeSet<>(acknowledged.before(write, late));
        if (copies.gets(coordinator, key, askedMicros, copy -> isOf(write, copy)) < late) {
            // The coordinator's message to itself is not noted, so its copy is the only evidence.
            stored.add(coordinator);
        }
        Stream<NodeId> newer =
                copies.nodes(key).stream()
                        .filter(node -> hides(copies.at(node, key, answeredMicros), write));
        return new ReplayEvent.Storage(
                names(stored.stream(), Set.of()),
                names(keptAsHint.before(write, late).stream(), stored),
                names(Stream.concat(newer, supersededAsHint.before(write, late).stream()), stored));
    }

    private static boolean isOf(Version write, Cell copy) {
        return copy instanceof Siblings all ? all.hasSeen(write) : copy.version().equals(write);
    }

    private static boolean hides(@Nullable Cell copy, Version write) {
        return copy != null && !(copy instanceof Siblings) && copy.version().isNewerThan(write);
    }

    private static List<String> names(Stream<NodeId> nodes, Set<NodeId> except) {
        return nodes.filter(node -> !except.contains(node)).distinct().map(NodeId::value).toList();
    }
}
