package dev.minidynamo.teaching.replay;

import static dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply.NEVER;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes.Event;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Corrects the times of the events of processes. An agent notices up to a second too late that a
 * process has ended or is up. The messages of the other nodes show it earlier.
 */
final class ProcessEventTimeAligner {

    /** The time of an event that happened at an unknown time before the history. */
    static final long UNKNOWN = Long.MIN_VALUE;

    /** The time in which an agent notices that a paused node runs again. */
    private static final long NOTICED_MICROS = 1_000_000;

    private static final String UP = "up";

    private final MergedReplayNotes history;

    /** The times at which a node has certainly done something. */
    private final Map<NodeId, TreeSet<Long>> aliveTimes = new HashMap<>();

    /** The times at which another node has found out that a node does not answer. */
    private final Map<NodeId, TreeSet<Long>> suspectedTimes = new HashMap<>();

    private ProcessEventTimeAligner(MergedReplayNotes history) {
        this.history = history;
        for (RecordedRequestAndReply exchange : history.exchanges()) {
            recordAlive(exchange.from(), exchange.sent());
            recordAlive(exchange.to(), exchange.received());
            recordAlive(exchange.to(), exchange.replied());
            if (exchange.isRefusedByDeadProcess()) {
                suspectedTimes
                        .computeIfAbsent(exchange.to(), _ -> new TreeSet<>())
                        .add(exchange.replyReceived() - 1);
            }
        }
        for (MergedReplayNotes.TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Asked || timed.note() instanceof Note.Told) {
                recordAlive(timed.node(), timed.micros());
            } else if (timed.note() instanceof Note.Copied copied) {
                // The receiver has asked for the copy, so it was alive.
                recordAlive(copied.to(), timed.micros() - 1);
            } else if (timed.note() instanceof Note.Believes(var peer, var word)) {
                boolean up = word.equals(UP);
                (up ? aliveTimes : suspectedTimes)
                        .computeIfAbsent(peer, _ -> new TreeSet<>())
                        // The peer answered, or failed to answer, before the note was taken.
                        .add(timed.micros() - 1);
            }
        }
    }

    private void recordAlive(NodeId node, long micros) {
        if (micros != NEVER) {
            aliveTimes.computeIfAbsent(node, _ -> new TreeSet<>()).add(micros);
        }
    }

    /** Returns the events of all processes with their corrected times, in the order of these. */
    static List<Event> corrected(MergedReplayNotes history) {
        ProcessEventTimeAligner aligner = new ProcessEventTimeAligner(history);
        List<Event> corrected = new ArrayList<>();
        Map<NodeId, Event> last = new HashMap<>();
        for (Event event : history.events()) {
            Event before = last.get(event.node());
            if (before != null && before.state() == event.state()) {
                continue;
            }
            long time =
                    before == null && aligner.isOlder(event)
                            ? UNKNOWN
                            : aligner.time(event, before);
            Event aligned = new Event(time, event.node(), event.state());
            last.put(event.node(), aligned);
            corrected.add(aligned);
        }
        corrected.sort(Comparator.comparingLong(Event::micros));
        return corrected;
    }

    /**
     * Whether the first event of a node describes a state that began before the history. This is
     * assumed if the node is down or paused, and nothing shows that it was alive before the event.
     */
    private boolean isOlder(Event first) {
        boolean runs =
                first.state() == CollectedReplayNotes.State.STARTING
                        || first.state() == CollectedReplayNotes.State.UP;
        return !runs
                && aliveTimes.getOrDefault(first.node(), new TreeSet<>()).floor(first.micros())
                        == null
                && history.runs().stream()
                        .noneMatch(run ->
                                run.node().equals(first.node())
                                        && run.firstMicros() <= first.micros());
    }

    private long time(Event event, @Nullable Event before) {
        long since = before == null ? Long.MIN_VALUE : before.micros();
        // A paused node does not answer either, so if the node was paused, its silence does not
        // show when its process ended.
        boolean paused = before != null && before.state() == CollectedReplayNotes.State.PAUSED;
        long time =
                switch (event.state()) {
                    case KILLED, CRASHED, STOPPED ->
                            paused ? event.micros() : end(event, lastNote(event));
                    case SILENT -> end(event, Long.MIN_VALUE); // its process may continue later
                    case UP -> {
                        // A message that the node sent before its pause can arrive during the
                        // pause. Such a message does not show that the node runs again.
                        long earliest =
                                paused ? Math.max(since, event.micros() - NOTICED_MICROS) : since;
                        yield since == Long.MIN_VALUE ? event.micros() : up(event, earliest);
                    }
                    case STARTING, PAUSED -> event.micros();
                };
        return Math.max(time, since == Long.MIN_VALUE ? time : since + 1);
    }

    /** Returns the first sign of life after the process was started or paused. */
    private long up(Event event, long since) {
        Long aliveMicros = aliveTimes.getOrDefault(event.node(), new TreeSet<>()).higher(since);
        return aliveMicros == null ? event.micros() : Math.min(aliveMicros, event.micros());
    }

    /** Returns the time of the last note of the process that has ended. */
    private long lastNote(Event end) {
        return history.runs().stream()
                .filter(run -> run.node().equals(end.node()) && run.firstMicros() < end.micros())
                .mapToLong(MergedReplayNotes.Run::lastMicros)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** Returns when a node last sent its notes, which it does even if its links are cut. */
    private long lastRead(Event end) {
        return history.runs().stream()
                .filter(run -> run.node().equals(end.node()))
                .flatMap(run -> run.readMicros().stream())
                .filter(micros -> micros <= end.micros())
                .reduce(Long.MIN_VALUE, Math::max);
    }

    /**
     * Returns when a process ended: after its last sign of life, and before another node found out
     * that it does not answer.
     */
    private long end(Event event, long lastNote) {
        long noticed = event.micros();
        Long lastSign = aliveTimes.getOrDefault(event.node(), new TreeSet<>()).floor(noticed);
        long alive =
                Math.max(
                        Math.max(lastNote, lastRead(event)),
                        lastSign == null ? Long.MIN_VALUE : lastSign);
        Long suspectedMicros =
                suspectedTimes.getOrDefault(event.node(), new TreeSet<>()).higher(alive);
        return Math.max(
                alive + 1, suspectedMicros == null ? noticed : Math.min(noticed, suspectedMicros));
    }
}
