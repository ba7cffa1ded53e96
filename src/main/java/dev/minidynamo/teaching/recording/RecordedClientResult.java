package dev.minidynamo.teaching.recording;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Step;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The answer to a client's request, or {@link #SILENCE} if there is none.
 *
 * @param known whether the answer can be compared with those to other requests: the request
 *     succeeded, and the key has at most one value
 * @param version the version that was written or read, or null if there is none
 * @param waitedMicros how long other writers have delayed a conditional write
 * @param report what the replicas had answered; null if there is no answer, or if a node of an
 *     earlier release has noted it
 * @param why what has decided the request; null if there is no answer, or if a node of an earlier
 *     release has noted it
 */
public record RecordedClientResult(
        MessageLabel words,
        boolean known,
        @Nullable Version version,
        boolean strict,
        long waitedMicros,
        @Nullable ReplicaAnswersReport report,
        @Nullable String why) {

    public RecordedClientResult(
            MessageLabel words, boolean known, @Nullable Version version, boolean strict) {
        this(words, known, version, strict, 0, null, null);
    }

    public static final RecordedClientResult SILENCE = unknown(MessageLabel.SILENCE);

    private static RecordedClientResult unknown(MessageLabel label) {
        return new RecordedClientResult(label, false, null, false);
    }

    public static RecordedClientResult failure(String why) {
        return unknown(new MessageLabel(MessageLabel.NO, "no", why));
    }

    public static RecordedClientResult of(WriteOutcome outcome, NodeId coordinator) {
        String why = CauseText.of(outcome, coordinator);
        return answerOf(outcome, why).with(outcome.rounds(), why);
    }

    private RecordedClientResult with(ReplicaAnswersReport all, String sentences) {
        ReplicaAnswersReport kept = all.steps().isEmpty() ? all : decidingSteps(all);
        return new RecordedClientResult(
                words, known, version, strict, all.waitedMicros(), kept, sentences);
    }

    /** The text of a message is part of a longer sentence, so it has no full stop of its own. */
    private static String asMessage(String why) {
        return why.substring(0, why.length() - 1);
    }

    /** Keeps two rounds of a conditional write: the check of its condition, and the last one. */
    private static ReplicaAnswersReport decidingSteps(ReplicaAnswersReport all) {
        List<Step> kept = new ArrayList<>(List.of(all.steps().getLast()));
        Step check = all.lastReadOfKey();
        if (check != null && !kept.contains(check)) {
            kept.addFirst(check);
        }
        return new ReplicaAnswersReport(true, Round.NONE, Round.NONE, kept, 0);
    }

    private static RecordedClientResult answerOf(WriteOutcome outcome, String why) {
        return switch (outcome) {
            case WriteOutcome.Written done ->
                    new RecordedClientResult(
                            MessageLabel.WRITTEN, true, done.version(), done.rounds().strict());
            case WriteOutcome.Rejected _, WriteOutcome.Conflict _ -> failure(asMessage(why));
            case WriteOutcome.ConditionFailed _ -> unknown(MessageLabel.CONDITION_FAILED);
            case WriteOutcome.Unsettled _, WriteOutcome.Indeterminate _, WriteOutcome.DiskFull _ ->
                    unknown(new MessageLabel(MessageLabel.NO, "perhaps", asMessage(why)));
        };
    }

    public static RecordedClientResult of(Key key, ReadOutcome outcome, NodeId coordinator) {
        String why = CauseText.of(outcome, coordinator);
        return answerOf(key, outcome, why).with(outcome.rounds(), why);
    }

    private static RecordedClientResult answerOf(Key key, ReadOutcome outcome, String why) {
        return switch (outcome) {
            case ReadOutcome.Value(var cell, var rounds) ->
                    new RecordedClientResult(
                            found(key, cell), true, cell.version(), rounds.strict());
            case ReadOutcome.Several several ->
                    unknown(found(key, new Siblings(Siblings.NOTHING, List.of(), several.alive())));
            case ReadOutcome.NotFound(var winner, var rounds) -> {
                MessageLabel label =
                        new MessageLabel(MessageLabel.YES, "nothing", "there is no " + key);
                Version version = winner == null ? null : winner.version();
                yield new RecordedClientResult(label, true, version, rounds.strict());
            }
            case ReadOutcome.Unavailable _ -> failure(asMessage(why));
        };
    }

    private static MessageLabel found(Key key, Cell cell) {
        return new MessageLabel(
                MessageLabel.YES,
                RecordedVersionTable.label(cell),
                key + " is " + RecordedVersionTable.text(cell));
    }
}
