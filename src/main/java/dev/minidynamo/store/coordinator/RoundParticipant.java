package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The state of one node in one round of a request. */
final class RoundParticipant {

    final NodeId id;

    /** The node itself if it is an owner; otherwise the owner for which it stands in. */
    final NodeId owner;

    /**
     * In a read, {@code NEWEST} stands for any reply until {@link ReadRound#answerOf} compares
     * them.
     */
    Kind answer = Kind.UNASKED;

    /** The copy that the node has returned. Null if it holds none or has not answered yet. */
    @Nullable Cell cell;

    /** The version of {@link #cell}, or the newer version that superseded the write. */
    @Nullable Version version;

    @Nullable Reason refusal;
    Reply.@Nullable Failure failure;

    /** The reply with which the node has refused or failed. */
    @Nullable Reply failedWith;

    String detail = "";
    private long sentNanos;
    private long elapsedNanos;

    /** Whether the request was sent a second time, because the node had no memory for the value. */
    boolean askedAgain;

    /** Whether the coordinator has already looked for another node to store the write. */
    boolean hintAttempted;

    /**
     * The node that keeps a hint for this owner which does not count toward W, or null; see {@link
     * WriteRound}.
     */
    @Nullable NodeId uncountedHintHolder;

    RoundParticipant(NodeId id, NodeId owner) {
        this.id = id;
        this.owner = owner;
    }

    boolean isOwner() {
        return id.equals(owner);
    }

    /** Returns the action that sends a request to the node, and waits for its reply from now on. */
    RoundAction.Send prepareSend(Request request, long nowNanos) {
        answer = Kind.PENDING;
        sentNanos = nowNanos;
        return new RoundAction.Send(this, request, null);
    }

    /** Whether the node was asked at least so long ago, and has not answered. */
    boolean isSilent(long millis, long nowNanos) {
        return answer == Kind.PENDING && nowNanos - sentNanos >= millis * Clock.NANOS_PER_MILLI;
    }

    /** Records how long the node took to answer. */
    void stopTiming(long nowNanos) {
        elapsedNanos = nowNanos - sentNanos;
    }

    /** Whether the node may still answer. */
    boolean isOpen() {
        return answer == Kind.PENDING || answer == Kind.UNASKED;
    }

    boolean hasFailed() {
        return answer == Kind.DOWN || answer == Kind.REFUSED || answer == Kind.FAILED;
    }

    /** Whether the node certainly has not stored the write, and will not do so. */
    boolean hasDeclined() {
        return refusal == Reason.CLOCK_AHEAD || refusal == Reason.CONFLICT;
    }

    /** Whether the node has returned its copy, or has reported that it holds none. */
    boolean hasReportedCopy() {
        return answer == Kind.NEWEST;
    }

    /** Whether the node has stored the write, or already holds a cell that supersedes it. */
    boolean hasStored() {
        return answer == Kind.ACK || answer == Kind.SUPERSEDED;
    }

    /** Whether the node's copy is this cell, or one that supersedes it. */
    boolean holds(Cell other) {
        return cell != null && CellMerge.includes(cell, other);
    }

    void recordCopy(@Nullable Cell held) {
        answer = Kind.NEWEST;
        cell = held;
        version = held == null ? null : held.version();
    }

    void recordFailure(Reply reply) {
        answer = Kind.FAILED;
        failedWith = reply;
        switch (reply) {
            case Reply.Refused(Reason reason, String why) -> {
                // If the ring has changed meanwhile, the node may have carried out the request.
                answer = reason == Reason.RING_MISMATCH ? Kind.FAILED : Kind.REFUSED;
                refusal = reason;
                detail = reason + ": " + why;
            }
            case Reply.Failed(Reply.Failure kind, String why) -> {
                failure = kind;
                detail = kind + ": " + why;
            }
            default -> detail = "unexpected answer " + reply;
        }
    }

    /** Returns why a node that has not carried out the request does not count. */
    Exclusion whyNoAnswer(boolean timedOut) {
        if (failedWith != null) {
            return Exclusion.ofFailure(failedWith);
        }
        return switch (answer) {
            case DOWN -> Exclusion.of(Exclusion.Reason.UNREACHABLE);
            case UNASKED -> Exclusion.of(Exclusion.Reason.UNASKED);
            default -> timedOut ? Exclusion.of(Exclusion.Reason.SILENT) : Exclusion.PENDING;
        };
    }

    ReplicaAnswer report(Kind reported, @Nullable Exclusion exclusion) {
        NodeId standsInFor = isOwner() ? null : owner;
        return new ReplicaAnswer(
                id,
                standsInFor,
                reported,
                version,
                cell instanceof Siblings held ? versionsOf(held.values()) : null,
                exclusion == null,
                exclusion,
                elapsedNanos / 1_000,
                refusal != null && failedWith instanceof Reply.Refused refused ? refused : null,
                detail);
    }

    private static List<Version> versionsOf(List<Cell.Live> values) {
        List<Version> versions = new ArrayList<>(values.size());
        for (Cell.Live value : values) {
            versions.add(value.version());
        }
        return versions;
    }
}
