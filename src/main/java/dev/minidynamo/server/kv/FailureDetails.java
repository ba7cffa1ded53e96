package dev.minidynamo.server.kv;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.AtLimit;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The texts for an operation that has failed.
 *
 * @param why what has decided the operation, in the words of {@link CauseText}
 * @param advice what the client or the operator can do about it; empty if {@code why} says that
 */
record FailureDetails(String why, String advice) {

    private static final String CHECK_NODES =
            "If the error persists, check the nodes with \"mini-dynamo status\".";

    private static final String RETRY_SOON = "Retry in a second, or at another node.";

    private static final String REPEAT_CONDITION =
            "Retry with the same condition. If the retry gets 412, read the key to see whether it"
                    + " has your value.";

    /** Returns the field {@code detail}. */
    String detail() {
        return advice.isEmpty() ? why : why + " " + advice;
    }

    /** Returns the error with both texts; the status 503 also tells the client to try again. */
    ProblemException toProblem(int status) {
        return (status == 503
                        ? ProblemException.retryLater(detail())
                        : new ProblemException(status, detail()))
                .with("why", why);
    }

    static FailureDetails of(DecidingCause cause, NodeId coordinator) {
        return new FailureDetails(CauseText.of(cause, coordinator), advice(cause, List.of()));
    }

    static FailureDetails ofUnsentWrite(DecidingCause cause, NodeId coordinator) {
        return new FailureDetails(
                CauseText.ofUnsentWrite(cause, coordinator), advice(cause, List.of()));
    }

    static FailureDetails ofInterruptedWrite(DecidingCause cause, NodeId coordinator) {
        return new FailureDetails(
                CauseText.ofInterruptedWrite(cause, coordinator),
                advice(cause, List.of()) + " A repeated write counts as a second write.");
    }

    static FailureDetails of(ReadOutcome.Unavailable read, NodeId coordinator) {
        return new FailureDetails(
                CauseText.of(read, coordinator), advice(read.cause(), read.replicas()));
    }

    static FailureDetails of(WriteOutcome write, NodeId coordinator) {
        String advice =
                switch (write) {
                    case WriteOutcome.Written _ ->
                            throw new IllegalArgumentException("it has not failed");
                    case WriteOutcome.Conflict _ -> "";
                    case WriteOutcome.ConditionFailed _, WriteOutcome.Rejected _ ->
                            advice(write.cause(), write.replicas());
                    case WriteOutcome.Unsettled _ -> REPEAT_CONDITION;
                    case WriteOutcome.Indeterminate failed -> howToRetry(failed.repeatWith());
                    case WriteOutcome.DiskFull failed -> afterFullNodes(failed);
                };
        return new FailureDetails(CauseText.of(write, coordinator), advice);
    }

    static String of(BatchListener.Skip reason) {
        String why =
                switch (reason) {
                    case EARLIER_LINE_FAILED -> "an earlier line of this key has failed";
                    case OUT_OF_TIME -> "the batch has run out of time";
                    case DEADLINE_PASSED -> "the deadline of the batch has passed";
                    case NODE_STOPPING -> "the node is stopping";
                    case ANSWER_FULL -> "the values of other lines fill the response";
                };
        return why + "; send this line again in another batch";
    }

    /** Returns the advice that depends only on the cause. */
    private static String advice(DecidingCause cause, List<ReplicaAnswer> replicas) {
        return switch (cause) {
            case DecidingCause.ConditionFalse failed ->
                    failed.current() == null
                            ? "If you want to create the key, send a PUT with If-None-Match: *."
                            : "The value has the version "
                                    + failed.current()
                                    + ". To change it, read it, and send its ETag in If-Match.";
            case DecidingCause.NotStrict notStrict -> howToAllowCondition(notStrict.reason());
            case DecidingCause.Starting _ -> "";
            case DecidingCause.OfKey ofKey -> advice(ofKey.cause(), replicas);
            case AtLimit full when full.limit() == AtLimit.Limit.WAITING_CLIENTS ->
                    "Ask another node, or leave out wait.";
            case AtLimit _ -> RETRY_SOON;
            case DecidingCause.Plain.OVERLOADED -> RETRY_SOON;
            case DecidingCause.Plain.STOPPING, DecidingCause.Plain.STOPPED ->
                    "Retry at another node.";
            case DecidingCause.Plain.CONTENDED ->
                    "Retry after a short pause, or with a longer timeout.";
            case DecidingCause.Quorum _ when anyRefused(replicas, Reply.Reason.CLOCK_AHEAD) ->
                    "Synchronise the clocks of the nodes, and then retry.";
            case DecidingCause.Quorum _ when hasLastingRefusal(replicas) -> CHECK_NODES;
            case DecidingCause.Quorum quorum when excludes(quorum, Exclusion.Reason.FULL) ->
                    "Retry when there is room again. " + CHECK_NODES;
            case DecidingCause.Quorum quorum when excludes(quorum, Exclusion.Reason.CATCHING_UP) ->
                    "Retry later. " + CHECK_NODES;
            default -> "Retry, if possible at another node. " + CHECK_NODES;
        };
    }

    private static String howToAllowCondition(DecidingCause.NotStrict.Reason reason) {
        return switch (reason) {
            case KEEPS_SIBLINGS ->
                    "Send the Dynamo-Context of your read instead, or use a key whose prefix is"
                            + " not listed under \"siblings\" in nodes.json.";
            case SLOPPY_MODE -> "Leave out mode=sloppy.";
            case QUORUMS_DO_NOT_OVERLAP -> "Raise r or w in nodes.json.";
            case W_TOO_LOW -> "Leave out w, or raise it.";
        };
    }

    /**
     * The cause already says how each full node can get room. A conditional delete needs space
     * itself, so it cannot be used for that.
     */
    private static String afterFullNodes(WriteOutcome.DiskFull write) {
        return write.rounds().steps().isEmpty()
                ? howToRetry(write.repeatWith())
                : "If you delete keys to make room, do so without a condition. " + REPEAT_CONDITION;
    }

    /** If the key keeps siblings, a retry without the context could add the value a second time. */
    private static String howToRetry(@Nullable Siblings retryContext) {
        return retryContext == null
                ? "You can retry, which counts as a second write."
                : "Retry with the Dynamo-Context of this response, so that the retry replaces this"
                        + " write.";
    }

    private static boolean anyRefused(List<ReplicaAnswer> replicas, Reply.Reason reason) {
        return replicas.stream().anyMatch(replica -> replica.isRefusal(reason));
    }

    private static boolean hasLastingRefusal(List<ReplicaAnswer> replicas) {
        return replicas.stream()
                .anyMatch(node -> node.refusal() != null && node.refusal().isLastingRefusal());
    }

    private static boolean excludes(DecidingCause.Quorum quorum, Exclusion.Reason reason) {
        return quorum.votes().stream()
                .anyMatch(vote -> vote.exclusion() != null && vote.exclusion().reason() == reason);
    }
}
