package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;

import java.util.List;

/**
 * Sends a client's write of a key that keeps {@link Siblings} to the replicas.
 *
 * <p>Normally, hints are sent only after an owner has accepted the write. The reason is that only
 * the owners know whether the key is full, which means that it has reached its limit of values or
 * bytes. They can refuse a client's write for this reason, but not a hint, because the write in a
 * hint may have been acknowledged. Example: all owners are slow. If fallbacks stood in for them,
 * each write would be acknowledged before the refusals arrive, and the key would grow without
 * limit.
 *
 * <p>If no owner can take the write, the coordinator decides alone. It sends hints until the values
 * that it has added in this way would fill a key.
 *
 * <p>A client gets 409 only if no owner has stored its write.
 */
final class SiblingWriteRound extends WriteRound {

    private enum Hints {
        UNDECIDED,
        ALLOWED,
        /** No owner can take the write, and the coordinator has reached its own limit. */
        OVER_LIMIT
    }

    private final DotChainCache chains;
    private Hints hints = Hints.UNDECIDED;

    /** Whether an owner has refused the write until its client has read the key. */
    private boolean conflict;

    SiblingWriteRound(Key key, Cell cell, ReplicaSelector replicas, int w, DotChainCache chains) {
        super(
                new Request.Write(key, replacingOnlyWhatWasRead(cell), Cause.CLIENT, null),
                replicas,
                w,
                null);
        this.chains = chains;
    }

    /**
     * Converts the cell of a write that began before the key kept siblings. An ordinary cell would
     * replace all values that clients have written since.
     */
    private static Siblings replacingOnlyWhatWasRead(Cell cell) {
        if (cell instanceof Siblings siblings) {
            return siblings;
        }
        Siblings seen = Siblings.NONE.including(cell.version());
        return cell instanceof Cell.Live live ? seen.adding(live) : seen;
    }

    @Override
    List<RoundAction> onReply(RoundParticipant from, Reply reply, long nowNanos) {
        conflict |= reply.isRefusal(Reason.CONFLICT);
        return super.onReply(from, reply, nowNanos);
    }

    @Override
    boolean admitHints() {
        if (hints == Hints.UNDECIDED) {
            if (participants.stream().anyMatch(RoundParticipant::hasStored)) {
                hints = Hints.ALLOWED;
                chains.update(
                        write.key(), known -> known.hasHints() ? known.withoutHints() : known);
            } else if (!conflict
                    && participants.stream().allMatch(SiblingWriteRound::cannotTakeWrite)) {
                hints = decideAlone();
            }
        }
        return hints == Hints.ALLOWED;
    }

    /** Whether an owner cannot take the write. One that has timed out may only be slow. */
    private static boolean cannotTakeWrite(RoundParticipant owner) {
        return owner.hasFailed() && owner.failure != Reply.Failure.TIMEOUT;
    }

    private Hints decideAlone() {
        Siblings added = Siblings.of(write.cell());
        if (!chains.of(write.key()).hasRoomForHint(added, chains.limits())) {
            return Hints.OVER_LIMIT;
        }
        chains.update(write.key(), known -> known.hinted(added));
        return Hints.ALLOWED;
    }

    @Override
    boolean isDeclinedByAll() {
        boolean unsent = participants.stream().allMatch(node -> node.answer == Kind.DOWN);
        return super.isDeclinedByAll() || (hints == Hints.OVER_LIMIT && unsent);
    }

    @Override
    WriteOutcome withdraw(DecidingCause cause, ReplicaAnswersReport rounds) {
        chains.update(write.key(), known -> known.withdraw(write.cell().version()));
        if (hints == Hints.OVER_LIMIT) {
            return new WriteOutcome.Rejected(
                    DecidingCause.Plain.HINTS_FILL_CART, 0, needed, rounds);
        }
        return conflict ? new WriteOutcome.Conflict(cause, rounds) : super.withdraw(cause, rounds);
    }
}
