package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * One request to the replicas of a key, and their replies so far.
 *
 * <p>A round sends nothing and reads no clock. It is given each event with its time, returns what
 * to do next, and says in {@link #state} whether it has its quorum. {@link RoundRunner} does the
 * rest.
 *
 * <p>A test can therefore check the decisions of a round with a list of replies.
 */
public abstract sealed class RequestRound permits ReadRound, WriteRound, SweepRound {

    /** The owners, followed by the fallbacks that have been chosen so far. */
    final List<RoundParticipant> participants;

    /** The number of answers that the round needs. */
    final int needed;

    private boolean expired;
    private boolean givenUp;
    private boolean clientAnswered;

    RequestRound(List<RoundParticipant> owners, int needed) {
        this.participants = owners;
        this.needed = needed;
    }

    /** Returns the first requests. */
    abstract List<RoundAction> start(long nowNanos);

    /** Records the reply of a node, even if the round is already decided. */
    abstract List<RoundAction> onReply(RoundParticipant from, Reply reply, long nowNanos);

    /** Continues after a {@link RoundAction.SetTimer}. */
    abstract List<RoundAction> onTimer(long nowNanos);

    /** Counts the replies so far. */
    abstract VoteCount.State quorum();

    /** Returns the answer of a node as it is reported to the client. */
    abstract Kind answerOf(RoundParticipant participant);

    /** Whether the answer of a node counts toward the quorum. */
    abstract boolean isCounted(RoundParticipant participant);

    /** Returns the reason for a node whose answer does not count. */
    Exclusion whyNotCounted(RoundParticipant participant) {
        return participant.whyNoAnswer(expired);
    }

    /** Returns the part of a received cell that has to stay in memory. */
    Cell neededPartOf(Cell found) {
        return found;
    }

    /** Returns whether the round has its quorum, may still get it, or has failed. */
    public final VoteCount.State state() {
        VoteCount.State state = givenUp ? VoteCount.State.IMPOSSIBLE : quorum();
        return state == VoteCount.State.PENDING && expired ? VoteCount.State.IMPOSSIBLE : state;
    }

    /** Records that there is no time to wait for more replies. */
    final void expire() {
        expired = true;
    }

    /** Lets the round fail, whatever the replies so far would allow. It asks no further nodes. */
    final void giveUp() {
        expire();
        givenUp = true;
    }

    final boolean isExpired() {
        return expired;
    }

    /** Records that the client has its answer, so that the round stops looking for a quorum. */
    final void onClientAnswered() {
        clientAnswered = true;
    }

    final boolean isClientAnswered() {
        return clientAnswered;
    }

    /** Whether no node can still answer, because each has answered or failed. */
    final boolean isOver() {
        // A stream would cost more than the check, which runs for every reply.
        for (RoundParticipant node : participants) {
            if (node.isOpen()) {
                return false;
            }
        }
        return true;
    }

    /** Whether any node has given this answer. */
    public final boolean hasAnswer(Kind kind) {
        return participants.stream().anyMatch(node -> node.answer == kind);
    }

    public final ReplicaAnswersReport.Round report() {
        List<ReplicaAnswer> answers = new ArrayList<>(participants.size());
        for (RoundParticipant node : participants) {
            answers.add(node.report(answerOf(node), isCounted(node) ? null : whyNotCounted(node)));
        }
        return new ReplicaAnswersReport.Round(needed, answers);
    }

    /** Reports the rounds of a request; a round that did not take place is null. */
    public static ReplicaAnswersReport reportAll(
            boolean strict,
            ReplicaSelector replicas,
            @Nullable ReadRound read,
            @Nullable WriteRound write) {
        if (read == null && write == null) {
            List<ReplicaAnswer> owners =
                    replicas.participants().stream()
                            .map(owner ->
                                    owner.report(
                                            owner.answer, owner.whyNoAnswer(/* timedOut= */ false)))
                            .toList();
            return new ReplicaAnswersReport(
                    strict,
                    new ReplicaAnswersReport.Round(0, owners),
                    ReplicaAnswersReport.Round.NONE);
        }
        return new ReplicaAnswersReport(
                strict,
                read == null ? ReplicaAnswersReport.Round.NONE : read.report(),
                write == null ? ReplicaAnswersReport.Round.NONE : write.report());
    }
}
