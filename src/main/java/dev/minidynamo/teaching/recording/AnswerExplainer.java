package dev.minidynamo.teaching.recording;

import dev.minidynamo.api.ReplicaAnswerText;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lists the replies that a coordinator had when it answered a request, and what cut it off. */
public final class AnswerExplainer {

    private final RecordingBuilder recording;

    private final Recording.Message question;
    private final Function<NodeId, @Nullable String> whyBehind;

    /**
     * @param question the index of the client's message
     * @param whyBehind returns why a node has yet to catch up, or null if that is not known
     */
    public AnswerExplainer(
            RecordingBuilder recording,
            int question,
            Function<NodeId, @Nullable String> whyBehind) {
        this.recording = recording;

        this.question = recording.messages.get(question);
        this.whyBehind = whyBehind;
    }

    /**
     * The background of an answer.
     *
     * @param counted the nodes that have counted in the round that decided the answer
     * @param cutOff the nodes to which the coordinator's links were cut, which only an observer
     *     knows
     */
    public record Background(
            List<ClientObservations.Round> rounds, List<NodeId> counted, List<NodeId> cutOff) {

        public static final Background NONE = new Background(List.of(), List.of(), List.of());
    }

    public Background explain(RecordedClientResult result) {
        ReplicaAnswersReport report = result.report();
        if (report == null) {
            return Background.NONE;
        }
        Round deciding =
                question.kind().equals(MessageLabel.ASK) ? report.asked() : report.stored();
        return new Background(
                rounds(report),
                deciding.replicas().stream()
                        .filter(ReplicaAnswer::counted)
                        .map(ReplicaAnswer::node)
                        .sorted()
                        .toList(),
                stateOf(question.to()).cutOff().stream()
                        .map(node -> new NodeId(recording.nodes.get(node)))
                        .toList());
    }

    /** A request that was refused before it asked any node has no rounds. */
    private List<ClientObservations.Round> rounds(ReplicaAnswersReport report) {
        List<ClientObservations.Round> rounds = new ArrayList<>();
        for (ReplicaAnswersReport.Step step : report.steps()) {
            String subject = step.subject() == null ? "key" : step.subject().word();
            String place =
                    rounds.size() == report.steps().size() - 1 ? "Last round: " : "Earlier round: ";
            String title = place + ReplicaAnswerText.stepOfAgreement(subject, step.stores());
            Round round = step.round();
            if (wasSent(round)) {
                rounds.add(word(title, round, step.subject() == null && !step.stores()));
            }
        }
        boolean reads = question.kind().equals(MessageLabel.ASK);
        Round asked = report.asked();
        Round stored = report.stored();
        boolean two = wasSent(asked) && wasSent(stored);
        if (wasSent(asked)) {
            boolean titled = two || (!reads && report.strict());
            rounds.add(
                    word(
                            titled ? ReplicaAnswerText.title(!report.strict(), reads, true) : "",
                            asked,
                            true));
        }
        if (wasSent(stored)) {
            rounds.add(
                    word(
                            two ? ReplicaAnswerText.title(!report.strict(), reads, false) : "",
                            stored,
                            false));
        }
        return rounds;
    }

    private static boolean wasSent(Round round) {
        return round.replicas().stream().anyMatch(node -> !node.answer().isSkipped());
    }

    private ClientObservations.Round word(String title, Round round, boolean withValues) {
        return new ClientObservations.Round(
                title, round.replicas().stream().map(one -> word(one, withValues)).toList());
    }

    private ClientObservations.Reply word(ReplicaAnswer reply, boolean withValue) {
        Kind kind = reply.answer();
        String answer = kind.word();
        String meaning = ReplicaAnswerText.meaning(kind);
        Reply.Refused refusal = reply.refusal();
        if (kind == Kind.DOWN && isUp(reply.node())) {
            answer = ReplicaAnswerText.UNREACHABLE;
            meaning = ReplicaAnswerText.unreachableFrom(recording.nodes.get(question.to()));
        } else if (kind == Kind.ACK && !recording.syncsBeforeAck) {
            meaning = "stored it, without waiting for its disk";
        } else if (kind == Kind.ACK && reply.fallbackFor() != null) {
            meaning = ReplicaAnswerText.STORED_AS_HINT;
        } else if (refusal != null) {
            String cause =
                    refusal.equals(Reply.Refused.CATCHING_UP)
                            ? whyBehind.apply(reply.node())
                            : null;
            meaning = "because " + (cause == null ? refusal.detail() : cause);
        } else if (withValue && (kind == Kind.NEWEST || kind == Kind.STALE)) {
            meaning = valueOf(reply);
        }
        String role = reply.fallbackFor() == null ? "" : " for " + reply.fallbackFor();
        return new ClientObservations.Reply(reply.node() + role, answer, meaning, reply.counted());
    }

    private String valueOf(ReplicaAnswer reply) {
        if (reply.version() == null) {
            return ReplicaAnswerText.meaning(Kind.MISSING);
        }
        HeldValue value = recording.versions.valueOf(reply.version(), reply.siblings());
        if (value == null) {
            return ReplicaAnswerText.meaning(reply.answer());
        }
        return "had " + (value.deleted() ? "a tombstone" : value.label());
    }

    private boolean isUp(NodeId node) {
        int index = recording.indexOf(node);
        return index >= 0 && stateOf(index).condition() == RecordedCondition.UP;
    }

    private RecordedNodeState stateOf(int node) {
        return NodeStateFacts.at(recording, recording.lastEvent(), node).state();
    }
}
