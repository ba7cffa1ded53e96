package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;

import java.util.List;

/**
 * This node's place at the {@link TurnKeeper} of a key, for one turn. Any reply other than an
 * explicit no counts as a yes, so a keeper that has failed blocks no write.
 */
final class TurnTicket {

    enum State {
        /** The first question has no reply yet. */
        ASKING,
        /** Another node has the turn. */
        WAITING,
        GRANTED,
        ENDED
    }

    /** How often the node asks again, which keeps its place, and makes up for a lost grant. */
    private static final long RENEW_MILLIS = 50;

    private final NodeContext node;
    private final WriterTiming timing;
    private final Key key;
    private final KeeperSelector keepers;
    private final NodeId keeper;
    private final long number;
    private final Runnable onChange;

    private State state = State.ASKING;
    private long askedMillis;
    private int nodesAhead = Integer.MAX_VALUE;

    TurnTicket(
            NodeContext node,
            WriterTiming timing,
            Key key,
            KeeperSelector keepers,
            long number,
            Runnable onChange) {
        this.node = node;
        this.timing = timing;
        this.key = key;
        this.keepers = keepers;
        this.keeper = keepers.select(key);
        this.number = number;
        this.onChange = onChange;
    }

    /** Sends a message about turns whose reply does not matter. */
    static void tell(NodeContext node, NodeId to, Request message) {
        node.transport()
                .send(to, message, Transport.Priority.CLIENT, TurnKeeper.MAX_KEEP_MILLIS, _ -> {});
    }

    State state() {
        return state;
    }

    /** Asks for the turn until it is granted. */
    void ask() {
        if (isPending()) {
            node.transport()
                    .send(
                            keeper,
                            newQuestion(),
                            Transport.Priority.CLIENT,
                            timing.keepMillis(),
                            this::onReply);
        }
    }

    private void onReply(Reply reply) {
        if (!(reply instanceof Reply.Confirmed(List<Boolean> answers))) {
            keepers.recordLate(keeper);
            goAhead();
        } else if (!answers.contains(false)) {
            goAhead();
        } else if (isPending()) {
            node.scheduler().after(RENEW_MILLIS, this::ask);
            // Each step forward is a change, so writers stay patient in a long line that moves.
            if (answers.size() < nodesAhead) {
                nodesAhead = answers.size();
                change(State.WAITING);
            }
        }
    }

    void onGrant(Request.GrantTurn grant) {
        if (grant.ticket() == number) {
            goAhead();
        }
    }

    /** Ends the wait for the keeper. */
    void goAhead() {
        if (isPending()) {
            change(State.GRANTED);
        }
    }

    /** Keeps the turn of a slow write. A write whose rounds do not succeed loses its turn. */
    void onProgress() {
        if (state == State.GRANTED && node.clock().monotonicMillis() - askedMillis > RENEW_MILLIS) {
            tell(node, keeper, newQuestion());
        }
    }

    void end() {
        state = State.ENDED;
        tell(node, keeper, new Request.EndTurn(key, number));
    }

    /** Whether another node has been ahead of this ticket. */
    boolean hasWaited() {
        return nodesAhead != Integer.MAX_VALUE;
    }

    boolean isPending() {
        return state == State.ASKING || state == State.WAITING;
    }

    private void change(State next) {
        state = next;
        onChange.run();
    }

    private Request newQuestion() {
        askedMillis = node.clock().monotonicMillis();
        return new Request.AskTurn(key, number, timing.keepMillis());
    }
}
