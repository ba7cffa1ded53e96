package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sends a cell to the replicas of a key, which store it (Dynamo §4.5, §4.6). The round succeeds
 * when W of the key's N copies are stored; {@link WriteQuorumRule} counts them.
 *
 * <p>An owner that stores the cell fills its place. For each owner that does not store a client's
 * write, another node keeps a <b>hint</b>:
 *
 * <ul>
 *   <li>A fallback holds no copy of the key, so its hint is a copy on one more disk and fills the
 *       owner's place. The hint is deleted once the owner has the write, so owner and fallback
 *       together fill only one place (P1).
 *   <li>A strict write uses no fallbacks, and a sloppy write can run out of them. In both cases,
 *       the coordinator keeps the hint. A hint for the coordinator itself is kept by another owner.
 *       These hints fill no place: in a strict write, only copies on owners count, and in a sloppy
 *       write, the hint is on the same disk as a copy that already counts.
 * </ul>
 *
 * <p>In a strict request, a replica counts only if it has also returned its previous copy. Example:
 * n3 has just lost its disk. It stores the write, but lacks the writes before it, so it does not
 * count (P5).
 */
sealed class WriteRound extends RequestRound permits SiblingWriteRound {

    private static final long HINT_MILLIS = 500;

    private final Request.Write write;
    private final @Nullable ReadRound before;
    private final List<NodeId> fallbacks;
    private final List<RoundParticipant> hintsBesideCopies = new ArrayList<>();

    /**
     * @param before the round in which the replicas returned their copies; null if the request is
     *     not strict
     */
    WriteRound(KeyOperation<?> operation, Cell cell, Cause cause, @Nullable ReadRound before) {
        super(operation, operation.quorums.w());
        this.write = new Request.Write(operation.key, cell, cause, null);
        this.before = before;
        this.fallbacks = replicas.fallbacks();
    }

    Cell cell() {
        return write.cell();
    }

    @Override
    void start() {
        for (RoundParticipant owner : participants) {
            if (owner.isOpen() && fillsPlace(owner)) {
                owner.answer = Kind.NEWEST; // The owner already holds the cell.
            } else if (owner.isOpen()) {
                ask(owner, write);
            }
        }
        replaceFailed();
        watch();
    }

    @Override
    void on(RoundParticipant from, Reply reply) {
        if (hintsBesideCopies.remove(from)) {
            participants.get(placeOf(from)).hinted |= reply instanceof Reply.Written;
            return;
        }
        switch (reply) {
            case Reply.Written() -> from.answer = Kind.ACK;
            case Reply.Superseded(Version newer) -> {
                from.answer = Kind.SUPERSEDED;
                from.version = newer;
            }

            default -> from.failed(reply);
        }
        replaceFailed();
    }

    // ---- which places are filled

    @Override
    VoteCount.State quorum() {
        if (!hintsBesideCopies.isEmpty() && !isExpired()) {
            // Waits for these hints, because the answer to the client reports them.
            return VoteCount.State.PENDING;
        }
        int filled = filled();
        int reachable =
                WriteQuorumRule.filled(participants, one -> fillsPlace(one) || mayFillPlace(one));
        VoteCount.State state = new VoteCount(filled, reachable - filled, needed).state();
        // If all replicas decline a write, the client learns that the write will never appear.
        boolean decided = state != VoteCount.State.IMPOSSIBLE || isOver() || !isDeclined();
        return decided ? state : VoteCount.State.PENDING;
    }

    int filled() {
        return WriteQuorumRule.filled(participants, this::fillsPlace);
    }

    private int placeOf(RoundParticipant one) {
        return replicas.primaries().indexOf(one.owner);
    }

    private boolean fillsPlace(RoundParticipant one) {
        RoundParticipant earlier = before == null ? null : before.of(one.node);
        return earlier == null
                ? one.hasStored()
                : earlier.hasTold() && (one.hasStored() || earlier.holds(cell()));
    }

    private boolean mayFillPlace(RoundParticipant one) {
        RoundParticipant earlier = before == null ? null : before.of(one.node);
        boolean open = !one.hasFailed() || mayBeReplaced(one);
        return open && (earlier == null || !earlier.hasFailed());
    }

    /**
     * Whether the hint for an owner that has failed still waits for the answer of another owner.
     */
    private boolean mayBeReplaced(RoundParticipant owner) {
        return !owner.hasDeclined() && !owner.replaced && !fallbacks.isEmpty() && !isOver();
    }

    // ---- hints for owners that did not store the write

    private void watch() {
        if (!fallbacks.isEmpty()) {
            operation.watchForSilence(this);
        }
    }

    @Override
    void onSilence() {
        replaceAll(one -> one.answer == Kind.PENDING && operation.isSilent(one));
        if (!operation.isAnswered()) {
            watch();
        }
    }

    private void replaceFailed() {
        replaceAll(one ->
                one.hasFailed()
                        && one.refusal != Reason.CONFLICT
                        && (one.refusal != Reason.CLOCK_AHEAD || (isOver() && !isRefusedByAll())));
    }

    private void replaceAll(Predicate<RoundParticipant> which) {
        participants.stream().filter(which).toList().forEach(this::replace);
    }

    /** Decides whether hints may be sent now. It is asked again after each reply. */
    boolean admitHints() {
        return write.cause() == Cause.CLIENT;
    }

    private void replace(RoundParticipant failed) {
        if (failed.replaced || !admitHints()) {
            return;
        }
        failed.replaced = true;
        NodeId owner = failed.owner;
        Request hint = new Request.Write(write.key(), write.cell(), write.cause(), owner);
        RoundParticipant fallback = replicas.standIn(owner, fallbacks);
        if (fallback != null) {
            participants.add(fallback);
            ask(fallback, hint);
            if (failed.hasFailed() && !operation.isAnswered()) {
                watch(); // The next check for silence may come too early for this request.
            }
            return;
        }
        NodeId keeper = owner.equals(replicas.self()) ? anotherOwner() : replicas.self();
        if (keeper != null) {
            RoundParticipant besideCopy = new RoundParticipant(keeper, owner);
            hintsBesideCopies.add(besideCopy);
            operation.send(this, besideCopy, hint, HINT_MILLIS);
        }
    }

    /**
     * Returns an owner, other than the coordinator, that has stored the write; if there is none,
     * one that may still store it, or null.
     */
    private @Nullable NodeId anotherOwner() {
        return participants.stream()
                .filter(one -> one.isOwner() && (one.hasStored() || one.isOpen()))
                .filter(one -> !one.node.equals(replicas.self()))
                .min(Comparator.comparing(RoundParticipant::isOpen))
                .map(one -> one.node)
                .orElse(null);
    }

    // ---- what the replicas answered

    /** Whether all replicas that were asked have declined the write. It will never appear. */
    boolean isRefusedByAll() {
        return isOver() && isDeclined();
    }

    /** Whether all answers so far are refusals that leave nothing behind, and no hint was sent. */
    private boolean isDeclined() {
        boolean declined = false;
        for (RoundParticipant one : participants) {
            declined |= one.hasDeclined();
            boolean nothing = one.hasDeclined() || one.answer == Kind.DOWN;
            if (!one.isOpen() && (one.replaced || !nothing)) {
                return false;
            }
        }
        return declined;
    }

    /** Ends a write that all replicas have declined, and returns the outcome for its client. */
    WriteOutcome refusedByAll(ReplicaAnswersReport rounds) {
        String why = "every replica refused the write's timestamp as too far ahead";
        return new WriteOutcome.Rejected(why, replicas.live(), needed, rounds);
    }

    boolean metFullDisks() {
        return participants.stream().anyMatch(one -> one.refusal == Reason.DISK_FULL);
    }

    @Override
    Kind answerOf(RoundParticipant one) {
        return one.hinted && !one.hasStored() ? Kind.HINTED : one.answer;
    }
}
