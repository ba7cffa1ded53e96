package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Answer;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import java.util.List;

/** One step of an {@link Operation}: a request to the replicas of a key, and the replies so far. */
abstract class Round {

    final Operation<?> operation;
    final Replicas replicas;
    final List<Participant> participants;

    /** The number of answers that the round needs. */
    final int needed;

    private boolean expired;

    Round(Operation<?> operation, int needed) {
        this.operation = operation;
        this.replicas = operation.replicas;
        this.participants = replicas.participants();
        this.needed = needed;
    }

    /** Sends the first requests. */
    abstract void start();

    /** Handles the reply of a node, even if it arrives after the end of the round. */
    abstract void on(Participant from, Reply reply);

    abstract Quorum.State quorum();

    /** Called when a healthy node would have answered, so that others can be asked. */
    void onSilence() {}

    /** Returns the state of the round, which fails when the client's request times out. */
    final Quorum.State state() {
        Quorum.State now = quorum();
        return now == Quorum.State.PENDING && expired ? Quorum.State.IMPOSSIBLE : now;
    }

    /** Records that the client's request has timed out. */
    final void expire() {
        expired = true;
    }

    final boolean isExpired() {
        return expired;
    }

    final void ask(Participant node, Request request) {
        node.answer = Answer.PENDING;
        operation.send(this, node, request);
    }

    /** Whether no node can still answer, because each has answered or failed. */
    final boolean isOver() {
        return participants.stream().noneMatch(Participant::isOpen);
    }

    /** Returns the answer of a node as it is reported to the client. */
    abstract Answer answerOf(Participant one);

    final Rounds.Round report() {
        return new Rounds.Round(
                needed, participants.stream().map(one -> one.report(answerOf(one))).toList());
    }
}
