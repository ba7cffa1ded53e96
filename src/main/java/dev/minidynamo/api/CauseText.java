package dev.minidynamo.api;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.List;

/**
 * Words the {@link DecidingCause} of an outcome, for REST, the commands, the pages and the lessons.
 * The text claims only what the coordinator knows.
 */
public final class CauseText {

    private static final String NOTHING_STORED = " Nothing was stored.";
    private static final long MIB = 1 << 20;

    private CauseText() {}

    /** Returns what has decided a write and, if it has failed, whether it may still take effect. */
    public static String of(WriteOutcome write, NodeId coordinator) {
        return of(write.cause(), coordinator) + effectOf(write);
    }

    /** Returns what has decided a read and, if it has no single value, why not. */
    public static String of(ReadOutcome read, NodeId coordinator) {
        return of(read.cause(), coordinator) + findingOf(read);
    }

    /** Returns why a write or a batch was not begun. */
    public static String ofUnsentWrite(DecidingCause cause, NodeId coordinator) {
        return of(cause, coordinator) + NOTHING_STORED;
    }

    /** Returns why the client does not learn the outcome of a write or a batch that was begun. */
    public static String ofInterruptedWrite(DecidingCause cause, NodeId coordinator) {
        return of(cause, coordinator)
                + " The result is lost, so a write in the request may have taken effect, or may do"
                + " so later.";
    }

    /** Returns one or more complete sentences. */
    public static String of(DecidingCause cause, NodeId coordinator) {
        return switch (cause) {
            case DecidingCause.Quorum quorum -> new QuorumText(quorum, coordinator).text();
            case DecidingCause.ConditionFalse(Version current, DecidingCause.Quorum read) ->
                    "The condition is false: the key has "
                            + (current == null
                                    ? "no value"
                                    : "a value that was written through " + current.writer())
                            + ". "
                            + of(read, coordinator);
            case DecidingCause.QuorumAboveN(int needed, int n) ->
                    "The request needs "
                            + needed
                            + " nodes, but the ring has changed, and now has N="
                            + n
                            + ".";
            case DecidingCause.NotStrict notStrict -> whyNoCondition(notStrict);
            case DecidingCause.ClockAhead(var lead) ->
                    coordinator + " assigns no version, because " + lead.describe() + ".";
            case DecidingCause.DeadlinePassed(long lateMillis) ->
                    "The write was too late: its deadline passed " + lateMillis + " ms ago.";
            case DecidingCause.Unheard(List<NodeId> members, int w) ->
                    "A complete read has to hear the members that are up, because any "
                            + w
                            + " of them can hold a write (W="
                            + w
                            + "), but "
                            + NodeId.list(members)
                            + " could not answer yet.";
            case DecidingCause.OfKey(Key key, DecidingCause ofRead) ->
                    "The list has to read the key " + key + ". " + of(ofRead, coordinator);
            case DecidingCause.Starting(var obstacle) ->
                    coordinator + " cannot serve the request yet: " + obstacle.sentence();
            case DecidingCause.AtLimit atLimit ->
                    coordinator + " is overloaded: " + limitReached(atLimit) + ".";
            case DecidingCause.Plain plain -> of(plain, coordinator);
        };
    }

    private static String limitReached(DecidingCause.AtLimit cause) {
        long max = cause.max();
        String fillMemory = " fill the " + (max + MIB - 1) / MIB + " MiB that it has for them";
        return switch (cause.limit()) {
            case REQUESTS -> "it is at its limit of " + max + " unfinished reads and writes";
            case SHORT_LISTS -> "it is at its limit of " + max + " unfinished short lists";
            case QUEUE_LENGTH ->
                    "it is at its limit of " + max + " batches and long lists in its queue";
            case QUEUE_MILLIS ->
                    "the request has waited more than "
                            + max / 1_000
                            + " s behind other batches and long lists";
            case WAITING_CLIENTS ->
                    "it is at its limit of " + max + " clients that wait for a change";
            case BODY_BYTES -> "the bodies of unfinished requests" + fillMemory;
            case RESPONSE_BYTES -> "responses that clients have not received yet" + fillMemory;
        };
    }

    private static String of(DecidingCause.Plain cause, NodeId coordinator) {
        return switch (cause) {
            case OVERLOADED ->
                    coordinator + " is overloaded: its unfinished requests hold too many bytes.";
            case STOPPING -> coordinator + " is stopping, and has not begun the request.";
            case STOPPED -> coordinator + " has stopped in the middle of the request.";
            case CLIENT_GONE ->
                    "The client closed its connection while " + coordinator + " was paused.";
            case TIMED_OUT_UNSENT ->
                    "The request timed out before " + coordinator + " could send the write.";
            case NO_VERSION_YET ->
                    coordinator
                            + " does not yet know the other nodes' clocks, or has yet to store a"
                            + " bound for its timestamps. Both take a few seconds after a start.";
            case FOREIGN_CONTEXT -> "The context is none that this cluster has given.";
            case HINTS_FILL_CART ->
                    coordinator
                            + " can reach no owner of the key, and the values that wait for them"
                            + " would fill it.";
            case CONTENDED ->
                    "The request timed out while other conditional writes of this key were in"
                            + " progress.";
            case EARLIER_WRITE_UNANSWERED ->
                    "The request timed out behind an earlier conditional write of this key, which"
                            + " the owners have not answered in time.";
            case OVERTAKEN ->
                    "The write was proposed, but other writes have changed the key since then.";
            case EXPIRED_AFTER_PROPOSAL -> "The value expired after the write had been proposed.";
            case RING_CHANGED ->
                    "The ring has changed during the list, and the time is too short to begin"
                            + " again.";
        };
    }

    private static String whyNoCondition(DecidingCause.NotStrict cause) {
        ClusterConfig cluster = cause.cluster();
        return switch (cause.reason()) {
            case KEEPS_SIBLINGS ->
                    "This key keeps concurrent values, so a write of it cannot have a condition.";
            case SLOPPY_MODE -> "A write with a condition is always strict.";
            case QUORUMS_DO_NOT_OVERLAP ->
                    "A condition needs R + W > N, but this cluster has R="
                            + cluster.r()
                            + ", W="
                            + cluster.w()
                            + " and N="
                            + cluster.n()
                            + ".";
            case W_TOO_LOW ->
                    "A write with a condition needs at least w="
                            + cluster.w()
                            + ", the cluster's W.";
        };
    }

    /**
     * The owners may have stored the ballot of a conditional write that is rejected, so its text
     * does not say that nothing was stored.
     */
    private static String effectOf(WriteOutcome write) {
        return switch (write) {
            case WriteOutcome.Written _ -> supersededAt(write.replicas());
            case WriteOutcome.Rejected _ when !write.rounds().steps().isEmpty() ->
                    " The write has not taken effect, and never will.";
            case WriteOutcome.Rejected _, WriteOutcome.Conflict _ -> NOTHING_STORED;
            case WriteOutcome.ConditionFailed _ -> " Nothing was changed.";
            case WriteOutcome.Unsettled _ ->
                    " The write may have taken effect, or may do so later.";
            case WriteOutcome.Indeterminate _, WriteOutcome.DiskFull _ ->
                    " The write may still take effect.";
        };
    }

    private static String supersededAt(List<ReplicaAnswer> answers) {
        List<NodeId> ahead =
                answers.stream()
                        .filter(node -> node.answer() == ReplicaAnswer.Kind.SUPERSEDED)
                        .map(ReplicaAnswer::node)
                        .toList();
        return ahead.isEmpty() ? "" : " " + NodeId.list(ahead) + " already had a later write.";
    }

    private static String findingOf(ReadOutcome read) {
        return switch (read) {
            case ReadOutcome.Value _, ReadOutcome.Unavailable _ -> "";
            case ReadOutcome.Several several ->
                    several.alive().size() > 1
                            ? " The values are concurrent: no write has replaced them."
                            : "";
            case ReadOutcome.NotFound notFound ->
                    switch (notFound.winner()) {
                        case null -> " No node that has answered has the key.";
                        case Cell.Tombstone _ -> " The newest version is a delete.";
                        case Cell.Live _ -> " The newest version has expired.";
                        case Siblings _ -> " All values have been deleted or have expired.";
                    };
        };
    }
}
