package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientHistory;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.PlanRunner;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Records the run of a {@link PlanRunner}. Each fault begins a step of the recording. The recorder
 * only listens, so it records the runs of the tests as well as those of the {@link PlanPlayer}.
 */
public class PlanRecorder extends SimClusterRecorder {

    private record OpenRequest(Key key, RecordedClientHistory.Request recorded) {}

    private final SimClusterSpec spec;
    private final Map<Integer, OpenRequest> unanswered = new HashMap<>();
    private final List<Recording.Step> steps = new ArrayList<>();

    /** The text of the step that begins at the next sample, or null. */
    private @Nullable String chapter;

    /**
     * @param keys the keys whose copies are shown
     */
    public PlanRecorder(SimCluster cluster, List<Key> keys) {
        super(cluster, keys, Set.of(LessonMessageTopic.DATA));
        this.spec = cluster.plan.spec();
    }

    /** Ends the recording with a step that has this text. */
    public Recording finish(String lastStep) {
        beginStep(lastStep);
        endStep();
        return recording(steps);
    }

    // ---- steps

    @Override
    public void booted() {
        beginStep(
                spec.nodes()
                        + " nodes, N = "
                        + spec.n()
                        + ", R = "
                        + spec.r()
                        + " and W = "
                        + spec.w()
                        + ". Clients write and read.");
    }

    @Override
    public void performs(PlanStep step) {
        switch (step) {
            case PlanStep.OfClient _ -> {}
            case PlanStep.Fault fault -> {
                chapter = describe(fault);
                addRemark(chapter);
            }
            case PlanStep.NewRing _ -> chapter = "All nodes restart with a different nodes.json.";
            case PlanStep.Members _ -> chapter = "Nodes join and leave.";
        }
    }

    @Override
    public void healed() {
        beginStep("All faults have ended. Now all copies must become the same.");
    }

    private void beginStep(String text) {
        chapter = text;
        afterEvent();
    }

    @Override
    public void afterEvent() {
        sample();
        if (chapter != null) {
            endStep();
            int from = Math.max(0, lastEvent() - 1);
            steps.add(new Recording.Step(chapter, from, from));
            chapter = null;
        }
    }

    private void endStep() {
        if (!steps.isEmpty()) {
            Recording.Step last = steps.removeLast();
            int to = Math.max(last.from(), lastEvent() - (chapter == null ? 0 : 1));
            steps.add(new Recording.Step(last.text(), last.from(), to));
        }
    }

    private static String describe(PlanStep.Fault fault) {
        NodeId node = SimClusterSpec.id(fault.node());
        NodeId other = SimClusterSpec.id(fault.other());
        long tenths = (fault.millis() + 50) / 100;
        String time = " for " + tenths / 10 + "." + tenths % 10 + " s";
        return switch (fault.kind()) {
            case KILL -> node + " is killed, and stays down" + time + ".";
            case PAUSE -> node + " is paused" + time + ".";
            case ISOLATE -> node + " cannot reach any other node" + time + ".";
            case CUT -> node + " and " + other + " cannot reach each other" + time + ".";
            case SLOW_LINK -> "Messages from " + node + " to " + other + " are slow" + time + ".";
            case LOSS -> "Some messages get lost" + time + ".";
            case LOST_TURNS ->
                    "Messages about the turns of conditional writers get lost" + time + ".";
            case DUPLICATE -> "Some messages arrive twice" + time + ".";
            case SPLIT -> "The network is split" + time + ".";
            case RESTART_STORM -> "All nodes lose power, and start again.";
            default -> {
                String kind = fault.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                yield "A fault at " + node + time + ": " + kind + ".";
            }
        };
    }

    // ---- clients

    @Override
    public void requested(PlanStep.Request request, Key key, boolean hasCondition) {
        if (request.verb() == PlanStep.Verb.DELETE || request.ttlMillis() > 0) {
            clientHistory.mayForget(key);
        }
        MessageLabel label = labelOf(request, key);
        RecordedClientHistory.Request recorded =
                onClientRequest(
                        ClientObservations.UNNAMED,
                        request.node(),
                        key,
                        hasCondition ? label.withCondition() : label);
        unanswered.put(request.id(), new OpenRequest(key, recorded));
    }

    @Override
    public void read(int requestId, ReadOutcome outcome) {
        OpenRequest request = Objects.requireNonNull(unanswered.remove(requestId));
        onClientAnswer(
                request.recorded,
                RecordedClientResult.of(
                        request.key, outcome, SimClusterSpec.id(request.recorded.node)));
    }

    @Override
    public void wrote(int requestId, WriteOutcome outcome) {
        OpenRequest request = Objects.requireNonNull(unanswered.remove(requestId));
        onClientAnswer(
                request.recorded,
                RecordedClientResult.of(outcome, SimClusterSpec.id(request.recorded.node)));
    }

    private static MessageLabel labelOf(PlanStep.Request request, Key key) {
        String label = RecordedVersionTable.numbered(request.id());
        return switch (request.verb()) {
            case PUT -> new MessageLabel(MessageLabel.WRITE, label, key + " = " + label);
            case DELETE -> new MessageLabel(MessageLabel.WRITE, "delete", "delete " + key);
            case GET -> new MessageLabel(MessageLabel.ASK, "?", "what is " + key + "?");
        };
    }
}
