package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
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
 *   <li>A strict write uses no fallbacks, and a sloppy write can run out of them; a cluster of N
 *       nodes has none. In both cases, the coordinator keeps the hint. A hint for the coordinator
 *       itself is kept by another owner. These hints fill no place: in a strict write, only copies
 *       on owners count, and in a sloppy write, the hint may share its disk with a copy that
 *       already counts.
 * </ul>
 *
 * <p>In a strict request, a replica counts only if it has also returned its previous copy. Example:
 * n3 has just lost its disk. It stores the write, but lacks the writes before it, so it does not
 * count (P5). A replica also stops counting if it restarts during the request. It may have lost the
 * write, and caught up with owners that had not stored it yet.
 */
public sealed class WriteRound extends RequestRound permits SiblingWriteRound {

    /** How long the answer to the client waits for a hint that does not count toward W. */
    private static final long UNCOUNTED_HINT_MILLIS = 500;

    final Request.Write write;
    private final ReplicaSelector replicas;
    private final @Nullable ReadRound precedingRead;

    /** The fallbacks that have not been asked yet. */
    private final List<NodeId> fallbacks;

    /** The nodes that are storing a hint which fills no place. */
    private final List<RoundParticipant> uncountedHints = new ArrayList<>();

    /**
     * @param precedingRead the round in which the replicas returned their copies; null if the
     *     request is not strict
     */
    public WriteRound(
            Request.Write write,
            ReplicaSelector replicas,
            int w,
            @Nullable ReadRound precedingRead) {
        super(replicas.participants(), w);
        this.write = write;
        this.replicas = replicas;
        this.precedingRead = precedingRead;
        this.fallbacks = replicas.fallbacksForWrite();
    }

    /** Sends the cell to each owner that is up, and a hint for each owner that is down. */
    @Override
    List<RoundAction> start(long nowNanos) {
        List<RoundAction> actions = new ArrayList<>();
        for (RoundParticipant owner : participants) {
            if (owner.isOpen() && fillsPlace(owner)) {
                owner.answer = Kind.NEWEST; // The owner already holds the cell.
            } else if (owner.isOpen()) {
                actions.add(owner.prepareSend(write, nowNanos));
            }
        }
        actions.addAll(hintsFor(this::needsHint, nowNanos));
        actions.addAll(silenceTimer());
        return actions;
    }

    /** Records that a node has stored the cell or has failed. For a failure, sends a hint. */
    @Override
    List<RoundAction> onReply(RoundParticipant from, Reply reply, long nowNanos) {
        if (uncountedHints.remove(from)) {
            RoundParticipant owner = participants.get(replicas.owners().indexOf(from.owner));
            if (reply instanceof Reply.Written) {
                owner.uncountedHintHolder = from.id;
            }
            return List.of();
        }
        switch (reply) {
            case Reply.Written() -> from.answer = Kind.ACK;
            case Reply.Superseded(Version newer) -> {
                from.answer = Kind.SUPERSEDED;
                from.version = newer;
            }
            default -> from.recordFailure(reply);
        }
        return hintsFor(this::needsHint, nowNanos);
    }

    /** Sends a hint for each node that has been silent for longer than a healthy one. */
    @Override
    List<RoundAction> onTimer(long nowNanos) {
        List<RoundAction> actions =
                hintsFor(node -> node.isSilent(replicas.fallbackAfterMillis(), nowNanos), nowNanos);
        if (!isClientAnswered()) {
            actions.addAll(silenceTimer());
        }
        return actions;
    }

    // ---- which places are filled

    @Override
    VoteCount.State quorum() {
        if (!uncountedHints.isEmpty() && !isExpired()) {
            // The round waits for the hints that do not count toward W, because the answer to the
            // client reports them.
            return VoteCount.State.PENDING;
        }
        int filled = filled();
        int reachable =
                WriteQuorumRule.filled(
                        participants, node -> fillsPlace(node) || mayFillPlace(node));
        VoteCount.State state = new VoteCount(filled, reachable - filled, needed).state();
        if (state == VoteCount.State.IMPOSSIBLE && !isOver() && hasOnlyDeclinesSoFar()) {
            // W cannot be reached, but the round waits for the remaining replicas. If they decline
            // too, the client can be told that the write will never appear.
            return VoteCount.State.PENDING;
        }
        return state;
    }

    public int filled() {
        return WriteQuorumRule.filled(participants, this::fillsPlace);
    }

    /** Of an owner and its fallbacks, only the first one that fills the place is counted. */
    @Override
    boolean isCounted(RoundParticipant node) {
        for (RoundParticipant other : participants) {
            if (other.owner.equals(node.owner) && fillsPlace(other)) {
                return other.id.equals(node.id);
            }
        }
        return false;
    }

    @Override
    Exclusion whyNotCounted(RoundParticipant node) {
        Exclusion exclusion = whyPlaceIsNotFilledBy(node);
        NodeId holder = node.uncountedHintHolder;
        return holder == null || node.hasStored() ? exclusion : exclusion.withHintAt(holder);
    }

    private Exclusion whyPlaceIsNotFilledBy(RoundParticipant node) {
        RoundParticipant inRead = inPrecedingRead(node);
        if (inRead != null && !node.hasFailed()) {
            if (replicas.mayHaveLostData(node.id)) {
                return Exclusion.of(Exclusion.Reason.RESTARTED);
            }
            if (Reply.Refused.CATCHING_UP.equals(inRead.failedWith)) {
                return Exclusion.of(Exclusion.Reason.CATCHING_UP);
            }
            if (node.hasStored() && !inRead.hasReportedCopy()) {
                return Exclusion.of(Exclusion.Reason.NO_EARLIER_COPY);
            }
            if (inRead.hasFailed()) {
                // The failed read decides before the write to the same node fails.
                return inRead.whyNoAnswer(/* timedOut= */ true);
            }
        }
        return node.hasStored()
                ? Exclusion.of(Exclusion.Reason.SAME_PLACE)
                : super.whyNotCounted(node);
    }

    private boolean fillsPlace(RoundParticipant node) {
        RoundParticipant inRead = inPrecedingRead(node);
        return inRead == null
                ? node.hasStored()
                : inRead.hasReportedCopy()
                        && !replicas.mayHaveLostData(node.id)
                        && (node.hasStored() || inRead.holds(write.cell()));
    }

    private boolean mayFillPlace(RoundParticipant node) {
        RoundParticipant inRead = inPrecedingRead(node);
        boolean open = !node.hasFailed() || mayStillGetFallback(node);
        return inRead == null
                ? open
                : open && !inRead.hasFailed() && !replicas.mayHaveLostData(node.id);
    }

    /** Whether this is the write-back of a read in which the node has reported an older copy. */
    boolean repairs(RoundParticipant node) {
        RoundParticipant inRead = write.cause() == Cause.READ_REPAIR ? inPrecedingRead(node) : null;
        return inRead != null && inRead.hasReportedCopy() && !inRead.holds(write.cell());
    }

    private @Nullable RoundParticipant inPrecedingRead(RoundParticipant node) {
        return precedingRead == null ? null : precedingRead.participant(node.id);
    }

    /**
     * Whether the hint for an owner that has failed may still be sent. A {@link SiblingWriteRound}
     * holds it back until another owner has accepted the write.
     */
    private boolean mayStillGetFallback(RoundParticipant owner) {
        return !owner.hasDeclined() && !owner.hintAttempted && !fallbacks.isEmpty() && !isOver();
    }

    // ---- hints for owners that did not store the write

    /**
     * Returns the action that sets a timer to look for silent nodes. Returns no action if no
     * fallback is left, because then nothing can be done about a silent node until it times out.
     */
    private List<RoundAction> silenceTimer() {
        return fallbacks.isEmpty()
                ? List.of()
                : List.of(new RoundAction.SetTimer(replicas.fallbackAfterMillis()));
    }

    /**
     * Whether a node has failed and should get the write later, through a hint. A node that has
     * refused the write as a conflict gets no hint. If a node has refused the timestamp as too far
     * ahead, the decision waits until all nodes have answered or failed. If all have declined the
     * write, no hint is sent, so that the write never appears.
     */
    private boolean needsHint(RoundParticipant node) {
        return node.hasFailed()
                && node.refusal != Reason.CONFLICT
                && (node.refusal != Reason.CLOCK_AHEAD || (isOver() && !isDeclinedByAll()));
    }

    /** Decides whether hints may be sent now. It is asked again after each reply. */
    boolean admitHints() {
        return write.cause() == Cause.CLIENT;
    }

    /** Sends one hint for each of these participants, unless that has been done. */
    private List<RoundAction> hintsFor(Predicate<RoundParticipant> selected, long nowNanos) {
        List<RoundAction> actions = new ArrayList<>();
        List<RoundParticipant> chosen = new ArrayList<>(participants);
        chosen.removeIf(selected.negate());
        for (RoundParticipant missing : chosen) {
            if (!missing.hintAttempted && admitHints()) {
                missing.hintAttempted = true;
                actions.addAll(hintFor(missing, nowNanos));
            }
        }
        return actions;
    }

    private List<RoundAction> hintFor(RoundParticipant missing, long nowNanos) {
        NodeId owner = missing.owner;
        Request hint = new Request.Write(write.key(), write.cell(), write.cause(), owner);
        RoundParticipant fallback = replicas.takeFallback(owner, fallbacks);
        if (fallback == null) {
            return uncountedHint(owner, hint);
        }
        participants.add(fallback);
        List<RoundAction> actions = new ArrayList<>(List.of(fallback.prepareSend(hint, nowNanos)));
        if (missing.hasFailed() && !isClientAnswered()) {
            // The fallback needs a timer of its own, because the running timer may end before the
            // fallback has been silent for long enough.
            actions.addAll(silenceTimer());
        }
        return actions;
    }

    private List<RoundAction> uncountedHint(NodeId owner, Request hint) {
        NodeId holder = owner.equals(replicas.self()) ? anotherOwner() : replicas.self();
        if (holder == null) {
            return List.of();
        }
        RoundParticipant participant = new RoundParticipant(holder, owner);
        uncountedHints.add(participant);
        return List.of(new RoundAction.Send(participant, hint, UNCOUNTED_HINT_MILLIS));
    }

    /**
     * Returns an owner, other than the coordinator, that has stored the write; if there is none,
     * one that may still store it, or null.
     */
    private @Nullable NodeId anotherOwner() {
        return participants.stream()
                .filter(node -> node.isOwner() && (node.hasStored() || node.isOpen()))
                .filter(node -> !node.id.equals(replicas.self()))
                .min(Comparator.comparing(RoundParticipant::isOpen))
                .map(node -> node.id)
                .orElse(null);
    }

    // ---- what the replicas answered

    /** Whether all replicas that were asked have declined the write. It will never appear. */
    boolean isDeclinedByAll() {
        return isOver() && hasOnlyDeclinesSoFar();
    }

    /** Whether all answers so far are refusals that leave nothing behind, and no hint was sent. */
    private boolean hasOnlyDeclinesSoFar() {
        boolean declined = false;
        for (RoundParticipant node : participants) {
            declined |= node.hasDeclined();
            boolean nothing = node.hasDeclined() || node.answer == Kind.DOWN;
            if (!node.isOpen() && (node.hintAttempted || !nothing)) {
                return false;
            }
        }
        return declined;
    }

    /**
     * Returns why the round has failed.
     *
     * @param stage the purpose of the round in its request
     */
    public DecidingCause failure(Stage stage, long timeoutMillis) {
        return replicas.missedQuorum(stage, needed, report().votes(), timeoutMillis);
    }

    /** Ends a write that all replicas have declined, and returns the outcome for its client. */
    WriteOutcome withdraw(DecidingCause cause, ReplicaAnswersReport rounds) {
        return new WriteOutcome.Rejected(cause, replicas.reachableCopies(), needed, rounds);
    }

    public boolean hasFullDisk() {
        return participants.stream().anyMatch(node -> node.refusal == Reason.DISK_FULL);
    }

    @Override
    Kind answerOf(RoundParticipant node) {
        return node.uncountedHintHolder != null && !node.hasStored() ? Kind.HINTED : node.answer;
    }

    public Request.Write write() {
        return write;
    }
}
