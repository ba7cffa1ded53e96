package dev.minidynamo.teaching.replay.merge;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage.Entry;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes.Event;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes.Reading;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the notes of all nodes for some minutes, because a killed process loses the notes in its
 * own buffer. Thread-safe.
 */
public final class ReplayNoteArchive {

    /**
     * How long notes are kept. The time is enough to kill a node, explain the effect, restart the
     * node, and open the replay.
     */
    private static final long KEPT_MICROS = 180_000_000;

    /**
     * The maximum number of recent notes of one process. It bounds the memory for a node under
     * load.
     */
    private static final int MAX_NOTES = 20_000;

    /** Old notes are removed once in this many new notes, because removing scans all notes. */
    private static final int TRIM_STEP = 5_000;

    /** The maximum number of keys of a process whose old copies are remembered. */
    static final int MAX_OLD_COPIES = 1_000;

    /**
     * The number of requests for notes whose times are kept for comparing clocks. They cover about
     * a minute, in which clocks hardly drift.
     */
    private static final int MAX_READINGS = 60;

    /**
     * The maximum number of events of processes. It bounds the memory if a node fails again and
     * again.
     */
    private static final int MAX_EVENTS = 500;

    private final Map<NodeId, List<ProcessNotes>> nodes = new LinkedHashMap<>();
    private final List<Event> events = new ArrayList<>();

    /** The notes of one process. */
    private static final class ProcessNotes {
        private final long process;
        private List<Entry> entries = new ArrayList<>();
        private final List<Reading> readings = new ArrayList<>();
        private long last;

        /** The number of entries at which old ones are removed next. */
        private int trimAt = TRIM_STEP;

        ProcessNotes(long process) {
            this.process = process;
        }

        List<Entry> trim() {
            entries = trimmed(entries, readings.getLast().nodeMicros() - KEPT_MICROS);
            trimAt = entries.size() + TRIM_STEP;
            return entries;
        }
    }

    /** The last note that is known of a node. The node sends only later ones. */
    public record Mark(long process, long sequence) {}

    public synchronized Mark mark(NodeId node) {
        List<ProcessNotes> byProcess = nodes.getOrDefault(node, List.of());
        return byProcess.isEmpty()
                ? new Mark(0, 0)
                : new Mark(byProcess.getLast().process, byProcess.getLast().last);
    }

    /** Adds new notes of a node, and removes old ones. */
    public synchronized void add(NodeId node, ReplayNotePage page, Reading reading) {
        List<ProcessNotes> byProcess = nodes.computeIfAbsent(node, _ -> new ArrayList<>());
        if (byProcess.isEmpty() || byProcess.getLast().process != page.process()) {
            byProcess.add(new ProcessNotes(page.process()));
        }
        ProcessNotes processNotes = byProcess.getLast();
        processNotes.readings.add(reading);
        if (processNotes.readings.size() > MAX_READINGS) {
            processNotes.readings.removeFirst();
        }
        for (Entry entry : page.entries()) {
            if (entry.sequence() > processNotes.last) {
                processNotes.entries.add(entry);
                processNotes.last = entry.sequence();
            }
        }
        if (processNotes.entries.size() >= processNotes.trimAt) {
            processNotes.trim();
        }
        long oldest = reading.answeredMicros() - KEPT_MICROS;
        byProcess.removeIf(
                old -> old != processNotes && old.readings.getLast().answeredMicros() < oldest);
    }

    public synchronized void add(Event event) {
        events.add(event);
        if (events.size() > MAX_EVENTS) {
            events.remove(oldestReplaced());
        }
    }

    /** Returns the oldest event that is not the last one of its node. */
    private Event oldestReplaced() {
        Map<NodeId, Event> last = new HashMap<>();
        events.forEach(event -> last.put(event.node(), event));
        return events.stream()
                .filter(event -> !event.equals(last.get(event.node())))
                .findFirst()
                .orElse(events.getFirst());
    }

    /**
     * Removes old notes, except the last old one about each state. It describes the state at the
     * beginning of the remaining time. Example: n1 was cut off five minutes ago, and the link was
     * mended one minute ago. The note about the cut remains, because it explains why requests
     * failed two minutes ago.
     */
    static List<Entry> trimmed(List<Entry> entries, long oldestMicros) {
        List<Entry> kept = new ArrayList<>();
        Set<Object> replaced = new HashSet<>();
        int copies = 0;
        for (Entry entry : entries.reversed()) {
            boolean recent = entry.micros() >= oldestMicros && kept.size() < MAX_NOTES;
            Object state = state(entry.note());
            boolean ofKey = entry.note().key() != null;
            if (recent) {
                kept.add(entry);
            } else if (state != null
                    && (!ofKey || copies < MAX_OLD_COPIES)
                    && replaced.add(state)) {
                kept.add(entry);
                copies += ofKey ? 1 : 0;
            }
        }
        return new ArrayList<>(kept.reversed());
    }

    /**
     * Returns the subject whose state a note describes, such as a key or a peer; null if the note
     * describes an event.
     */
    private static @Nullable Object state(Note note) {
        return switch (note) {
            case Note.Holds(Key key, _, _) -> key;
            case Note.Believes(NodeId peer, _) -> peer;
            case Note.Links _, Note.Uses _, Note.Thinned _ -> note.getClass();
            default -> null;
        };
    }

    public synchronized CollectedReplayNotes collected() {
        List<CollectedReplayNotes.Notes> processes = new ArrayList<>();
        nodes.forEach((node, byProcess) ->
                byProcess.forEach(processNotes ->
                        processes.add(
                                new CollectedReplayNotes.Notes(
                                        node,
                                        processNotes.process,
                                        List.copyOf(processNotes.trim()),
                                        List.copyOf(processNotes.readings)))));
        return new CollectedReplayNotes(processes, List.copyOf(events));
    }
}
