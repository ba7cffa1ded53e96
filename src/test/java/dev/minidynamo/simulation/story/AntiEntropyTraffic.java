package dev.minidynamo.simulation.story;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Builds nodes as in production, and counts the messages of their anti-entropy. */
public final class AntiEntropyTraffic implements SimNodeFactory {

    private static final BatchHeader HEADER =
            new BatchHeader(new NodeId("n1"), 1, 1, 1, RecordCountWatermark.NONE);

    private final Set<NodeId> pushers = new TreeSet<>();
    private long bytes;
    private long messages;

    @Override
    public NodeAssembly assembly(NodeOptions options, NodeEnvironment ports) {
        return new Production(
                options,
                ports.withRemote((to, request, priority, timeout, onReply) -> {
                    Consumer<Reply> receiver = onReply;
                    if (priority == Transport.Priority.ANTI_ENTROPY) {
                        countRequest(options.self(), request);
                        receiver = onReply.andThen(this::countReply);
                    }
                    ports.remote().send(to, request, priority, timeout, receiver);
                }));
    }

    private void countRequest(NodeId from, Request request) {
        messages++;
        bytes +=
                sizeOfRequests(
                                List.of(
                                        new RequestBatch.Item(
                                                1, Transport.Priority.ANTI_ENTROPY, request)))
                        - sizeOfRequests(List.of());
        if (request instanceof Request.Write) {
            pushers.add(from);
        }
    }

    private void countReply(Reply reply) {
        if (!(reply instanceof Reply.Failed)) {
            messages++;
            bytes += sizeOfReplies(List.of(reply)) - sizeOfReplies(List.of());
        }
    }

    private static int sizeOfRequests(List<RequestBatch.Item> items) {
        return BatchCodec.encode(new RequestBatch(HEADER, items)).length;
    }

    private static int sizeOfReplies(List<Reply> replies) {
        return BatchCodec.encode(new BatchAnswer.Replies(HEADER, replies), Integer.MAX_VALUE)
                .length;
    }

    /** Returns the size of all requests and replies, without their headers. */
    public long bytes() {
        return bytes;
    }

    public long messages() {
        return messages;
    }

    /** Returns the nodes that have written a cell to a peer. */
    public Set<NodeId> pushers() {
        return pushers;
    }

    public void reset() {
        bytes = 0;
        messages = 0;
        pushers.clear();
    }
}
