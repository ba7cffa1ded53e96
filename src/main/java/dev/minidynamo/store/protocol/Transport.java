package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.NodeId;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries requests to other nodes, and their replies back. */
public interface Transport {

    /** The reply if the peer has refused this node's secret. Such a peer counts as down. */
    Reply SECRET_REFUSED =
            new Reply.Failed(Reply.Failure.UNREACHABLE, "it has refused the secret of this node");

    /** The priorities of the requests that wait to be sent to a peer, the highest first. */
    enum Priority {
        CLIENT,
        HINTS,
        ANTI_ENTROPY
    }

    /**
     * Sends a request. Neither blocks nor throws; called on the event loop.
     *
     * @param timeoutMillis the time after which {@code onReply} gets a {@link Reply.Failed}. It is
     *     sent with the request, and the receiver does not carry out a request whose time is over
     * @param onReply called exactly once, on the event loop, never from within this call
     */
    void send(
            NodeId to,
            Request request,
            Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply);

    /**
     * Sends a request to several nodes. {@code done} receives all replies at once, sorted by node.
     */
    default void sendAll(
            Collection<NodeId> nodes,
            Function<NodeId, Request> request,
            Priority priority,
            long timeoutMillis,
            Consumer<Map<NodeId, Reply>> done) {
        if (nodes.isEmpty()) {
            done.accept(Map.of());
        }
        Map<NodeId, Reply> replies = new TreeMap<>();
        for (NodeId node : nodes) {
            send(
                    node,
                    request.apply(node),
                    priority,
                    timeoutMillis,
                    reply -> {
                        replies.put(node, reply);
                        if (replies.size() == nodes.size()) {
                            done.accept(replies);
                        }
                    });
        }
    }
}
