package dev.minidynamo.teaching.replay.merge;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.merge.ClockSkewEstimator.MessageTimes;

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
public record MergedReplayNotes(
        List<RecordedRequestAndReply> exchanges,
        List<TimedNote> notes,
        List<Run> runs,
        List<CollectedReplayNotes.Event> events) {

    /** A note, and the process that took it. */
    public record TimedNote(long micros, NodeId node, int process, Note note) {}

    /**
     * The times of the notes of a process.
     *
     * @param readMicros the latest times at which the process has sent its notes
     */
    public record Run(
            NodeId node, int process, long firstMicros, long lastMicros, List<Long> readMicros) {}

    /**
     * Merges the notes of all processes in the order of time. Leaves out the notes about keys for
     * which {@code isShown} is false.
     */
    public static MergedReplayNotes of(CollectedReplayNotes collected, Predicate<Key> isShown) {
        List<CollectedReplayNotes.Notes> processes = collected.processes();
        SenderReceiverNoteMatcher calls = new SenderReceiverNoteMatcher(processes, isShown);
        List<MessageTimes> messages = new ArrayList<>(readings(processes));
        messages.addAll(calls.messageTimes());
        long[] corrections = ClockSkewEstimator.corrections(processes.size() + 1, messages);
        List<TimedNote> notes = new ArrayList<>();
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            CollectedReplayNotes.Notes of = processes.get(i);
            long correction = corrections[i + 1];
            for (ReplayNotePage.Entry entry : of.entries()) {
                Note note = entry.note();
                if (!SenderReceiverNoteMatcher.isMessage(note)
                        && (note.key() == null || isShown.test(note.key()))) {
                    notes.add(new TimedNote(entry.micros() + correction, of.node(), i, note));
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
                                        .map(reading -> reading.nodeMicros() + correction)
                                        .toList()));
            }
        }
        notes.sort(Comparator.comparingLong(TimedNote::micros));
        runs.sort(Comparator.comparingLong(Run::firstMicros));
        return new MergedReplayNotes(calls.exchanges(corrections), notes, runs, collected.events());
    }

    /** Returns the requests for notes and their answers as messages between the clocks. */
    private static List<MessageTimes> readings(List<CollectedReplayNotes.Notes> processes) {
        List<MessageTimes> messages = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            for (CollectedReplayNotes.Reading reading : processes.get(i).readings()) {
                messages.add(
                        new MessageTimes(0, reading.askedMicros(), i + 1, reading.nodeMicros()));
                messages.add(
                        new MessageTimes(i + 1, reading.nodeMicros(), 0, reading.answeredMicros()));
            }
        }
        return messages;
    }
}
