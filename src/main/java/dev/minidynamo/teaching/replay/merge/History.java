package dev.minidynamo.teaching.replay.merge;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.NotePage;
import dev.minidynamo.teaching.replay.merge.Clocks.Flight;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The past of a cluster in the order in which it happened. All times are by the clock of the
 * reader.
 *
 * @param exchanges the messages between nodes, in the order in which they were sent
 * @param notes all other notes, in the order of their times
 * @param runs the time of the first and the last note of each process, in the order of their starts
 */
public record History(
        List<Exchange> exchanges, List<Dated> notes, List<Run> runs, List<Past.Event> events) {

    /** A note, and the process that took it. */
    public record Dated(long micros, NodeId node, int process, Note note) {}

    /**
     * The times of the notes of a process.
     *
     * @param readMicros the latest times at which the process has sent its notes
     */
    public record Run(
            NodeId node, int process, long firstMicros, long lastMicros, List<Long> readMicros) {}

    /** Orders the notes about the keys for which {@code isShown} is true, and those about none. */
    public static History of(Past past, Predicate<Key> isShown) {
        List<Past.Notes> processes = past.processes();
        Calls calls = new Calls(processes, isShown);
        List<Flight> flights = new ArrayList<>(readings(processes));
        flights.addAll(calls.flights());
        long[] corrections = Clocks.corrections(processes.size() + 1, flights);
        List<Dated> notes = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            Past.Notes of = processes.get(i);
            long correction = corrections[i + 1];
            for (NotePage.Entry entry : of.entries()) {
                Note note = entry.note();
                if (!Calls.isMessage(note) && (note.key() == null || isShown.test(note.key()))) {
                    notes.add(new Dated(entry.micros() + correction, of.node(), i, note));
                }
            }
            if (!of.entries().isEmpty()) {
                runs.add(
                        new Run(
                                of.node(),
                                i,
                                of.entries().getFirst().micros() + correction,
                                of.entries().getLast().micros() + correction,
                                of.readings().stream()
                                        .map(one -> one.nodeMicros() + correction)
                                        .toList()));
            }
        }
        notes.sort(Comparator.comparingLong(Dated::micros));
        runs.sort(Comparator.comparingLong(Run::firstMicros));
        return new History(calls.exchanges(corrections), notes, runs, past.events());
    }

    /** Returns the requests for notes and their answers as messages between the clocks. */
    private static List<Flight> readings(List<Past.Notes> processes) {
        List<Flight> flights = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            for (Past.Reading one : processes.get(i).readings()) {
                flights.add(new Flight(0, one.askedMicros(), i + 1, one.nodeMicros()));
                flights.add(new Flight(i + 1, one.nodeMicros(), 0, one.answeredMicros()));
            }
        }
        return flights;
    }
}
