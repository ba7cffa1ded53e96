package dev.minidynamo.server.kv;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyPlacement;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** Creates the answers to {@code explain=true}: a key's nodes, their answers, and the result. */
public final class ExplainResponseBuilder {

    /** The maximum total size of values in an answer; beyond it, only their length is shown. */
    private static final int MAX_SHOWN_BYTES = 64 * 1024;

    private final Ring ring;
    private final NodeId self;

    ExplainResponseBuilder(Ring ring, NodeId self) {
        this.self = self;
        this.ring = ring;
    }

    /**
     * The result of an operation.
     *
     * @param acknowledged the number of successful replicas, if there were too few
     * @param siblings the siblings of a key that keeps them
     */
    private record Result(
            @Nullable Integer acknowledged,
            @Nullable Version version,
            List<Cell.Live> values,
            @Nullable Siblings siblings) {

        Result(@Nullable Integer acknowledged) {
            this(acknowledged, null, List.of(), null);
        }
    }

    ExplainResponse explain(KeyRequest request, WriteOutcome outcome, long micros) {
        Result result =
                switch (outcome) {
                    case WriteOutcome.Written written ->
                            new Result(null, written.version(), List.of(), null);
                    case WriteOutcome.ConditionFailed failed ->
                            new Result(null, failed.current(), List.of(), null);
                    case WriteOutcome.Conflict _,
                            WriteOutcome.Unsettled _,
                            WriteOutcome.Rejected _ ->
                            new Result(null);
                    case WriteOutcome.Indeterminate indeterminate ->
                            new Result(indeterminate.acks());
                    case WriteOutcome.DiskFull diskFull -> new Result(diskFull.acks());
                };
        return build(
                request,
                micros,
                RequestOutcome.of(outcome),
                CauseText.of(outcome, self),
                result,
                outcome.rounds(),
                outcome.replicas());
    }

    ExplainResponse explain(KeyRequest request, ReadOutcome outcome, long micros) {
        Result result =
                switch (outcome) {
                    case ReadOutcome.Value(Cell.Live cell, _) ->
                            new Result(null, cell.version(), List.of(cell), null);
                    case ReadOutcome.Several(Siblings siblings, List<Cell.Live> alive, _) ->
                            new Result(null, alive.getLast().version(), alive, siblings);
                    case ReadOutcome.NotFound(Cell winner, _) ->
                            new Result(
                                    null,
                                    winner == null ? null : winner.version(),
                                    List.of(),
                                    null);
                    case ReadOutcome.Unavailable unavailable -> new Result(unavailable.answered());
                };
        return build(
                request,
                micros,
                RequestOutcome.of(outcome),
                CauseText.of(outcome, self),
                result,
                outcome.rounds(),
                outcome.replicas());
    }

    private ExplainResponse build(
            KeyRequest request,
            long micros,
            RequestOutcome outcome,
            String why,
            Result result,
            ReplicaAnswersReport rounds,
            List<ReplicaAnswer> replicas) {
        boolean isRead = request.kind() == KeyRequest.Kind.GET;
        List<Cell.Live> values = result.values();
        Cell.Live single = values.size() == 1 ? values.getFirst() : null;
        long bytes = values.stream().mapToLong(value -> value.value().length).sum();
        boolean isShown = bytes <= MAX_SHOWN_BYTES;
        Siblings siblings = isShown ? result.siblings() : null;
        Version version = result.version();
        return new ExplainResponse(
                null,
                placement(ring, request.key()),
                request.options().mode() == QuorumMode.STRICT ? "strict" : "sloppy",
                request.options().quorum(),
                rounds.strict() ? "strict" : "sloppy",
                micros,
                rounds.waitedMicros() == 0 ? null : (Long) rounds.waitedMicros(),
                outcome,
                why,
                result.acknowledged(),
                single == null ? null : single.contentType(),
                single == null && isShown ? null : (Long) bytes,
                single == null || !isShown ? null : single.value(),
                single == null ? null : SiblingResponses.expiry(single),
                siblings == null ? List.of() : SiblingResponses.json(values),
                siblings == null ? null : ContextCodec.DEFAULT.ofRead(request.key(), siblings),
                version == null ? null : version.toString(),
                version == null ? null : version.writer().value(),
                version == null ? null : (Long) version.wallMillis(),
                KeyResponses.replicas(replicas),
                rounds(rounds),
                isRead ? List.of() : nodesThatAnswered(replicas, ReplicaAnswer.Kind.HINTED),
                isRead ? nodesThatAnswered(replicas, ReplicaAnswer.Kind.STALE) : List.of());
    }

    public static KeyPlacement placement(Ring ring, Key key) {
        long token = key.token();
        PreferenceList nodes = ring.preferenceList(key);
        return new KeyPlacement(
                key.toString(),
                EncodedKey.encodeForPath(key.bytes()),
                String.format("%016x", token),
                Ring.partitionOf(token),
                names(nodes.owners()),
                names(nodes.fallbacks()));
    }

    /**
     * Returns the rounds of the request in their order. Rounds that the request did not need are
     * left out.
     */
    private static List<ExplainResponse.Round> rounds(ReplicaAnswersReport rounds) {
        if (!rounds.steps().isEmpty()) {
            return rounds.steps().stream().map(ExplainResponseBuilder::round).toList();
        }
        return Stream.of(round("ask", null, rounds.asked()), round("store", null, rounds.stored()))
                .filter(round -> round.required() > 0)
                .toList();
    }

    private static ExplainResponse.Round round(ReplicaAnswersReport.Step step) {
        HiddenKey subject = step.subject();
        return round(
                step.stores() ? "store" : "ask",
                subject == null ? "key" : subject.word(),
                step.round());
    }

    private static ExplainResponse.Round round(
            String name, @Nullable String subject, ReplicaAnswersReport.Round round) {
        return new ExplainResponse.Round(
                name, subject, round.required(), KeyResponses.replicas(round.replicas()));
    }

    private static List<String> nodesThatAnswered(
            List<ReplicaAnswer> answers, ReplicaAnswer.Kind answer) {
        return answers.stream()
                .filter(replica -> replica.answer() == answer)
                .map(replica -> replica.node().value())
                .toList();
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).toList();
    }
}
