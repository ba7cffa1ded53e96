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

/** Words the coordinator's own report about a request, at the moment of its answer. */
public final class AnswerExplainer {

    private final RecordingBuilder recording;
    private final Recording.Quorums quorums;
    private final Recording.Message question;
    private final Function<NodeId, @Nullable String> whyBehind;

    /**
     * @param question the index of the client's message
     * @param whyBehind returns why a node has yet to catch up, or null if that is not known
     */
    public AnswerExplainer(
            RecordingBuilder recording,
            Recording.Quorums quorums,
            int question,
            Function<NodeId, @Nullable String> whyBehind) {
        this.recording = recording;
        this.quorums = quorums;
        this.question = recording.messages.get(question);
        this.whyBehind = whyBehind;
    }

    public List<ClientObservations.Round> explain(RecordedClientResult result) {
        ReplicaAnswersReport report = result.report();
        List<ClientObservations.Round> rounds = new ArrayList<>();
        if (report == null) {
            return rounds;
        }
        for (ReplicaAnswersReport.Step step : report.steps()) {
            String subject = step.subject() == null ? "key" : step.subject().word();
            String place =
                    rounds.size() == report.steps().size() - 1 ? "Last round: " : "Earlier round: ";
            String title = place + ReplicaAnswerText.stepOfAgreement(subject, step.stores());
            Round round = step.round();
            rounds.add(
                    word(
                            title,
                            "" + round.required(),
                            round,
                            step.subject() == null && !step.stores()));
        }
        boolean reads = question.kind().equals(MessageLabel.ASK);
        Round asked = report.asked();
        Round stored = report.stored();
        boolean two = !asked.replicas().isEmpty() && !stored.replicas().isEmpty();
        if (!asked.replicas().isEmpty()) {
            boolean titled = two || (!reads && report.strict() && asked.required() > 0);
            String title = titled ? ReplicaAnswerText.title(!report.strict(), reads, true) : "";
            String quorum =
                    reads
                            ? named("R", quorums.r(), asked.required())
                            : asked.required() > 0
                                    ? "" + asked.required()
                                    : named("W", quorums.w(), result.needed());
            rounds.add(word(title, quorum, asked, true));
        }
        if (!stored.replicas().isEmpty()) {
            String title = two ? ReplicaAnswerText.title(!report.strict(), reads, false) : "";
            rounds.add(word(title, named("W", quorums.w(), stored.required()), stored, false));
        }
        return rounds;
    }

    private static String named(String name, int ofCluster, int needed) {
        return needed == 0 ? "" : (needed == ofCluster ? name + " = " : "") + needed;
    }

    private ClientObservations.Round word(
            String title, String quorum, Round round, boolean withValues) {
        return new ClientObservations.Round(
                title,
                quorum,
                round.replicas().stream().map(one -> word(one, withValues)).toList());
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
            meaning =
                    ReplicaAnswerText.meaning(Kind.REFUSED)
                            + ": "
                            + (cause == null ? refusal.detail() : cause);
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
        return index >= 0
                && NodeStateFacts.at(recording, recording.lastEvent(), index).state().condition()
                        == RecordedCondition.UP;
    }
}
