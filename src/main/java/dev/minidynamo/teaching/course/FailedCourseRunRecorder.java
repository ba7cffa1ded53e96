package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseCluster.KEYS;
import static dev.minidynamo.teaching.recording.Recording.CLIENT;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.course.CourseNode.Copy;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.StateChangeText;
import dev.minidynamo.teaching.replay.Replay;
import dev.minidynamo.teaching.replay.ReplayRecordingBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records a failed run as a saved replay, for the player of the lessons. */
final class FailedCourseRunRecorder implements CourseRunObserver {

    /** The number of positions at which the student's ring is sampled for the picture. */
    private static final int RING_SAMPLES = 3_600;

    private final CourseCluster cluster;
    private final RecordedVersionTable versions = new RecordedVersionTable();
    private final Map<CheckedCourseRequest, ClientObservations.Request> requests =
            new LinkedHashMap<>();
    private final List<String> story = new ArrayList<>();
    private final ReplayRecordingBuilder builder;
    private String shownKey = KEYS.getFirst();

    private FailedCourseRunRecorder(CourseCluster cluster) {
        this.cluster = cluster;
        List<Key> keys = KEYS.stream().map(Key::utf8).toList();
        builder =
                new ReplayRecordingBuilder(
                        cluster.names, keys, new StateChangeText(cluster.names, KEYS, versions));
        builder.showMessages();
    }

    /** Runs a check, and returns its replay if it fails. */
    static Optional<Replay> replayOf(CourseConvergenceCheck check, StudentCodeInvoker code) {
        CourseCluster cluster = check.newCluster(code);
        FailedCourseRunRecorder recorder = new FailedCourseRunRecorder(cluster);
        Recording.Ring ring = recorder.ring();
        cluster.observer = recorder;
        recorder.eventEnded();
        try {
            check.run(cluster);
            return Optional.empty();
        } catch (CourseCheckFailedError broken) {
            return Optional.of(recorder.finish(ring, broken));
        }
    }

    @Override
    public void acted(String sentence) {
        story.add(sentence);
        beginStep(sentence, sentence);
    }

    private void beginStep(String text, String event) {
        builder.step(text, builder.events.size(), Key.utf8(shownKey), false);
        builder.addSentence(event);
        eventEnded();
    }

    @Override
    public void requested(CheckedCourseRequest request) {
        shownKey = request.key;
        String label = request.value != null ? request.value : request.isWrite ? "delete" : "?";
        MessageLabel words =
                new MessageLabel(
                        request.isWrite ? MessageLabel.WRITE : MessageLabel.ASK,
                        label,
                        request.command());
        int question = builder.addMessage(CLIENT, request.coordinator.number, words);
        requests.put(request, new ClientObservations.Request(question, Recording.NEVER));
    }

    @Override
    public void answered(CheckedCourseRequest request, boolean success, String text) {
        MessageLabel label =
                new MessageLabel(
                        success ? MessageLabel.YES : MessageLabel.NO,
                        RecordedVersionTable.label(text),
                        text);
        int answer = builder.addMessage(request.coordinator.number, CLIENT, label);
        requests.computeIfPresent(
                request, (_, open) -> new ClientObservations.Request(open.question(), answer));
        eventEnded();
        builder.markArrived(answer);
    }

    /** Labels a message with the value in it, or else with its beginning. */
    @Override
    public Runnable sent(CourseNetwork.Transfer transfer) {
        StudentMessage content = transfer.content();
        if (transfer.from() == transfer.to()) { // the picture has no way from a node to itself
            return () -> builder.addSentence(transfer.to() + " gets “" + content + "” from itself");
        }
        Optional<String> value = content.firstCopy().map(FailedCourseRunRecorder::valueOf);
        String kind =
                transfer.answerTo() != null
                        ? MessageLabel.YES
                        : value.isPresent() ? MessageLabel.WRITE : MessageLabel.ASK;
        String label = value.orElseGet(() -> content.toString().replaceFirst("(?<=\\w)\\[.*", ""));
        MessageLabel words =
                new MessageLabel(kind, RecordedVersionTable.label(label), content.toString());
        int message = builder.addMessage(transfer.from().number, transfer.to().number, words);
        return () -> builder.markArrived(message);
    }

    @Override
    public void eventEnded() {
        List<RecordedNodeState> states = cluster.machines.stream().map(this::stateOf).toList();
        builder.next(cluster.loop.nowNanos() / 1_000, states);
    }

    private RecordedNodeState stateOf(CourseMachine machine) {
        List<RecordedNodeState.Hint> hints = new ArrayList<>();
        for (String key : KEYS) {
            for (CourseMachine owner : cluster.machines) {
                Copy copy = machine.hints.get(new CourseNode.Hint(owner.name, key));
                if (copy != null) {
                    hints.add(
                            new RecordedNodeState.Hint(
                                    KEYS.indexOf(key), owner.number, numberOf(copy)));
                }
            }
        }
        List<Integer> copies = KEYS.stream().map(machine.copies::get).map(this::numberOf).toList();
        List<Integer> cutOff =
                cluster.machines.stream()
                        .filter(other -> cluster.network.isCut(machine, other))
                        .map(other -> other.number)
                        .toList();
        String condition = machine.isUp() ? "up" : "down";
        return new RecordedNodeState(condition, copies, hints, "", 0, cutOff, List.of());
    }

    private int numberOf(@Nullable Copy copy) {
        if (copy == null) {
            return RecordedNodeState.NOTHING;
        }
        String value = valueOf(copy);
        String writer = cluster.names.contains("" + copy.writer()) ? copy.writer() : "unknown";
        // The hash keeps two values apart that a student has given the same time and writer.
        Version version = new Version(copy.time(), new NodeId(writer), value.hashCode());
        versions.learn(
                copy.value() == null
                        ? new Cell.Tombstone(version)
                        : new Cell.Live(version, value.getBytes(UTF_8), "", Cell.NEVER));
        return versions.numberOf(version);
    }

    private static String valueOf(Copy copy) {
        return copy.value() == null ? "deleted" : copy.value();
    }

    private Recording.Ring ring() {
        List<Recording.Arc> arcs = new ArrayList<>();
        for (long sample = 1; sample <= RING_SAMPLES; sample++) {
            long position = sample * CourseNode.RING_SIZE / RING_SAMPLES - 1;
            String first = cluster.machines.getFirst().preferenceList(position).getFirst();
            int owner = cluster.machine(first).number;
            if (!arcs.isEmpty() && arcs.getLast().node() == owner) {
                arcs.removeLast();
            }
            arcs.add(new Recording.Arc(360.0 * sample / RING_SAMPLES, owner));
        }
        List<List<Integer>> orders =
                KEYS.stream()
                        .map(cluster::preferenceList)
                        .map(list -> list.stream().map(machine -> machine.number).toList())
                        .toList();
        return new Recording.Ring(arcs, orders);
    }

    /** Adds a last step, which has the whole story and begins with the broken promise. */
    private Replay finish(Recording.Ring ring, CourseCheckFailedError broken) {
        beginStep(story.isEmpty() ? broken.situation : String.join(" ", story), "the run ends");
        PuzzleOrRuleVerdict finding =
                new PuzzleOrRuleVerdict(builder.events.size() - 1, broken.sentence());
        cluster.end(); // or the messages that are on their way would look lost
        builder.end(builder.events.size() - 1, "");
        Recording recording =
                new Recording(
                        cluster.names,
                        new Recording.Quorums(CourseNode.N, CourseNode.R, CourseNode.W, 1),
                        List.of(ring),
                        KEYS.stream().map(FailedCourseRunRecorder::placeOf).toList(),
                        versions.list(),
                        List.copyOf(builder.states.keySet()),
                        builder.events,
                        builder.messages,
                        List.of(),
                        builder.steps,
                        new ClientObservations(List.copyOf(requests.values()), List.of()),
                        finding);
        return new Replay(Replay.FORMAT, 0, builder.scenes, recording);
    }

    private static Recording.Place placeOf(String key) {
        return new Recording.Place(key, 360.0 * CourseNode.position(key) / CourseNode.RING_SIZE);
    }
}
