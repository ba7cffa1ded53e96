package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import java.util.List;

/**
 * One step of a {@link KeyOperation}: a request to the replicas of a key, and the replies so far.
 */
abstract class RequestRound {

    final KeyOperation<?> operation;
    final ReplicaSelector replicas;
    final List<RoundParticipant> participants;

    /** The number of answers that the round needs. */
    final int needed;

    private boolean expired;

    RequestRound(KeyOperation<?> operation, int needed) {
        this.operation = operation;
        this.replicas = operation.replicas;
        this.participants = replicas.participants();
        this.needed = needed;
    }

    /** Sends the first requests. */
    abstract void start();

    /** Handles the reply of a node, even if it arrives after the end of the round. */
    abstract void on(RoundParticipant from, Reply reply);

    abstract VoteCount.State quorum();

    /** Called when a healthy node would have answered, so that others can be asked. */
    void onSilence() {}

    /** Returns the state of the round, which fails when the client's request times out. */
    final VoteCount.State state() {
        VoteCount.State now = quorum();
        return now == VoteCount.State.PENDING && expired ? VoteCount.State.IMPOSSIBLE : now;
    }

    /** Records that the client's request has timed out. */
    final void expire() {
        expired = true;
    }

    final boolean isExpired() {
        return expired;
    }

    final void ask(RoundParticipant node, Request request) {
        node.answer = Kind.PENDING;
        operation.send(this, node, request);
    }

    /** Whether no node can still answer, because each has answered or failed. */
    final boolean isOver() {
        return participants.stream().noneMatch(RoundParticipant::isOpen);
    }

    /** Returns the answer of a node as it is reported to the client. */
    abstract Kind answerOf(RoundParticipant one);

    final ReplicaAnswersReport.Round report() {
        return new ReplicaAnswersReport.Round(
                needed, participants.stream().map(one -> one.report(answerOf(one))).toList());
    }
}
