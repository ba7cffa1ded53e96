package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;

/**
 * Sends a client's write of a key that keeps {@link Siblings} to the replicas.
 *
 * <p>Only the owners know whether the key is full, and they accept every hint, because its write
 * may have been acknowledged. So hints wait until an owner has accepted the write. Example: all
 * owners are slow. If fallbacks stood in for them, each write would be acknowledged before the
 * refusals arrive, and the key would grow without limit.
 *
 * <p>If no owner can take the write, the coordinator decides alone. It sends hints until the values
 * that it has added in this way would fill a key.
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

    /** What the client must do before the owners accept its write; null if none has refused it. */
    private @Nullable String conflict;

    SiblingWriteRound(Put put, Cell cell) {
        super(put, replacingOnlyWhatWasRead(cell), Cause.CLIENT, null);
        this.chains = put.coordinator.chains;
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
    void on(RoundParticipant from, Reply reply) {
        if (reply instanceof Reply.Refused(Reason reason, String why)
                && reason == Reason.CONFLICT) {
            conflict = why;
        }
        super.on(from, reply);
    }

    @Override
    boolean admitHints() {
        if (hints == Hints.UNDECIDED) {
            if (participants.stream().anyMatch(RoundParticipant::hasStored)) {
                hints = Hints.ALLOWED;
                chains.update(
                        operation.key, known -> known.hasHints() ? known.withoutHints() : known);
            } else if (conflict == null
                    && participants.stream().allMatch(SiblingWriteRound::isOut)) {
                hints = decideAlone();
            }
        }
        return hints == Hints.ALLOWED;
    }

    /** Whether an owner cannot take the write. One that has timed out may only be slow. */
    private static boolean isOut(RoundParticipant owner) {
        return owner.hasFailed() && owner.failure != Reply.Failure.TIMEOUT;
    }

    private Hints decideAlone() {
        Siblings write = Siblings.of(cell());
        SiblingLimits limits = operation.coordinator.options.siblingLimits();
        if (!chains.of(operation.key).hasRoomForHint(write, limits)) {
            return Hints.OVER_LIMIT;
        }
        chains.update(operation.key, known -> known.hinted(write));
        return Hints.ALLOWED;
    }

    @Override
    boolean isRefusedByAll() {
        boolean unsent = participants.stream().allMatch(one -> one.answer == Kind.DOWN);
        return super.isRefusedByAll() || (hints == Hints.OVER_LIMIT && unsent);
    }

    @Override
    WriteOutcome refusedByAll(ReplicaAnswersReport rounds) {
        chains.update(operation.key, known -> known.withdraw(cell().version()));
        if (hints == Hints.OVER_LIMIT) {
            String why =
                    "no owner of the key can be reached, and the values that wait for them would"
                            + " fill it";
            return new WriteOutcome.Rejected(why, 0, needed, rounds);
        }
        return conflict == null
                ? super.refusedByAll(rounds)
                : new WriteOutcome.Conflict(conflict, rounds);
    }
}
