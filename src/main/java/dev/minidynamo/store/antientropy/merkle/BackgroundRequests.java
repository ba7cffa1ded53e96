package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;

import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends the requests of background work, which wait behind those of clients and behind hints. */
public final class BackgroundRequests {

    private final Transport transport;
    private final long timeoutMillis;

    public BackgroundRequests(Transport transport, long timeoutMillis) {
        this.transport = transport;
        this.timeoutMillis = timeoutMillis;
    }

    /** Returns a request that writes a copy to an owner. */
    public static Request writeOf(KeyCell copy) {
        return new Request.Write(copy.key(), copy.cell(), Request.Cause.ANTI_ENTROPY, null);
    }

    public void send(NodeId to, Request request, Consumer<Reply> onReply) {
        transport.send(to, request, Priority.ANTI_ENTROPY, timeoutMillis, onReply);
    }

    /** Sends a request to several nodes; {@code done} gets all replies, sorted by node. */
    public void askAll(
            Collection<NodeId> nodes,
            Function<NodeId, Request> request,
            Consumer<Map<NodeId, Reply>> done) {
        transport.sendAll(nodes, request, Priority.ANTI_ENTROPY, timeoutMillis, done);
    }
}
