package dev.minidynamo.store.compatibility;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Asks one node for its page of a list. An older release does not know {@link Request.ListKeys}. It
 * is then asked whether it has all its data, and afterwards for a {@link Request.Scan}, which only
 * goes forwards.
 */
public final class PageRequester {

    private final Ring ring;
    private final Transport transport;
    private final FailureDetector failureDetector;
    private final long timeoutMillis;

    public PageRequester(NodeContext nodeContext, long timeoutMillis) {
        this.ring = nodeContext.ring();
        this.transport = nodeContext.transport();
        this.failureDetector = nodeContext.failureDetector();
        this.timeoutMillis = timeoutMillis;
    }

    /** {@code done} gets a {@link Reply.Listed}, a refusal or a failure. */
    public void ask(NodeId node, Request.ListKeys request, Consumer<Reply> done) {
        send(
                node,
                request,
                reply -> {
                    if (reply.isUnknownRequest() && !request.reverse()) {
                        send(
                                node,
                                new Request.ShareRing(ring.members()),
                                progress -> scan(node, request, progress, done));
                    } else {
                        done.accept(reply);
                    }
                });
    }

    /** Asks for the cells in transit. An older release lists all its values instead. */
    public void askInTransit(NodeId node, Request.ListKeys request, Consumer<Reply> done) {
        send(
                node,
                new Request.ListInTransit(request),
                reply -> {
                    if (reply.isUnknownRequest()) {
                        ask(node, request, done);
                    } else {
                        done.accept(reply);
                    }
                });
    }

    private void scan(NodeId node, Request.ListKeys request, Reply progress, Consumer<Reply> done) {
        // The first release does not know the question, and moves no data while it runs.
        if (!(progress instanceof Reply.SharedRing || progress.isUnknownRequest())) {
            done.accept(progress);
            return;
        }
        boolean copying =
                progress instanceof Reply.SharedRing shared
                        && (shared.pending() > 0
                                || Ring.fingerprintOf(shared.members()) != ring.fingerprint());
        boolean synchronised = failureDetector.mayAnswer(node);
        KeyRange range = request.range();
        // One more key shows whether the range ends with the page.
        Request scan =
                new Request.Scan(new byte[0], lastKeyBefore(range.start()), request.limit() + 1);
        send(
                node,
                scan,
                reply ->
                        done.accept(
                                reply instanceof Reply.Page page
                                        ? new Reply.Listed(
                                                cutTo(range, page), copying, synchronised)
                                        : reply));
    }

    /** Returns the highest possible key before a bound; null if there is none. */
    static @Nullable Key lastKeyBefore(byte[] bound) {
        int last = bound.length - 1;
        if (last < 0 || bound[last] == 0) {
            return last <= 0 ? null : Key.of(Arrays.copyOf(bound, last));
        }
        byte[] key = Arrays.copyOf(bound, Key.MAX_BYTES);
        key[last]--;
        Arrays.fill(key, bound.length, key.length, (byte) 0xff);
        return Key.of(key);
    }

    private static Reply.Page cutTo(KeyRange range, Reply.Page page) {
        List<Reply.PageEntry> within =
                page.entries().stream().filter(entry -> range.contains(entry.key())).toList();
        return new Reply.Page(within, page.more() && within.size() == page.entries().size());
    }

    private void send(NodeId to, Request request, Consumer<Reply> onReply) {
        transport.send(to, request, Transport.Priority.CLIENT, timeoutMillis, onReply);
    }
}
