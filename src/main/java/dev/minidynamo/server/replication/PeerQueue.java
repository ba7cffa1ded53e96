package dev.minidynamo.server.replication;

import dev.minidynamo.server.replication.PeerConnection.Result.Answered;
import dev.minidynamo.server.replication.PeerConnection.Result.Unanswered;
import dev.minidynamo.server.runtime.DiskWorkerThread;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.BatchHeaderExchange;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Failure;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Transport.Priority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;

import javax.net.ssl.SSLContext;

/**
 * A queue of requests to one peer, which are sent in batches, one at a time. Requests that arrive
 * while a batch is being answered form the next batch, which is sent as soon as the event loop is
 * idle.
 *
 * <p>The state of this object is used only on the event loop; only the POST runs on another thread.
 */
final class PeerQueue {

    /**
     * The intended maximum size of the answer to a batch. If earlier replies were long, a batch has
     * fewer requests.
     */
    private static final double EXPECTED_ANSWER_BYTES = 4 << 20;

    private static final int MAX_BATCH_ITEMS = 256;

    /** The approximate maximum size of a batch; a larger request is sent alone. */
    private static final int MAX_BATCH_BYTES = 4 << 20;

    private static final long MAX_QUEUE_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    private final NodeId peer;
    private final Context context;
    private final PeerConnection connection;
    private final ExecutorService thread;
    private final List<ArrayDeque<PendingPeerRequest>> queues = new ArrayList<>();
    private List<PendingPeerRequest> underWay = List.of();
    private Scheduler.@Nullable Timer heldUp;
    private long queuedBytes;
    private long batches;
    private long carried;
    private long sentBytes;
    private long receivedBytes;
    private double answerBytesPerRequest = 64;
    private boolean flushArranged;

    /** The objects that all queues of a node share. */
    record Context(
            EventLoop loop,
            BatchHeaderExchange identity,
            LinkFaults faults,
            RingMismatchTracker otherRings,
            @Nullable String secret,
            @Nullable SSLContext tls) {}

    PeerQueue(String name, ClusterConfig.Member peer, Context context) {
        this.peer = peer.id();
        this.context = context;
        this.connection = new PeerConnection(peer, context.secret, context.tls);
        this.thread = DiskWorkerThread.thread("to-" + peer.id() + "-" + name);
        for (int i = 0; i < Priority.values().length; i++) {
            queues.add(new ArrayDeque<>());
        }
    }

    /** Adds a request; returns false if the queue is full. */
    boolean offer(PendingPeerRequest pending) {
        int bytes = pending.bytes();
        if (queuedBytes + bytes > MAX_QUEUE_BYTES) {
            return false;
        }
        queuedBytes += bytes;
        queues.get(pending.priority.ordinal()).add(pending);
        arrangeFlush();
        return true;
    }

    PeerTrafficStats traffic() {
        return new PeerTrafficStats(batches, carried, sentBytes, receivedBytes, queuedBytes);
    }

    /** Aborts the current POST if all its requests have been answered or have timed out. */
    void abortIfPointless() {
        if (underWay.isEmpty() || !underWay.stream().allMatch(PendingPeerRequest::answered)) {
            return;
        }
        if (heldUp == null) {
            connection.abort();
        } else {
            heldUp.cancel();
            ended();
        }
    }

    void close() {
        thread.shutdown();
        connection.abort();
    }

    private void arrangeFlush() {
        if (!flushArranged && underWay.isEmpty()) {
            flushArranged = true;
            context.loop.whenIdle(this::flush);
        }
    }

    private void flush() {
        flushArranged = false;
        while (underWay.isEmpty()) {
            List<PendingPeerRequest> requests = takeBatch();
            if (requests.isEmpty()) {
                return;
            }
            requests.forEach(PendingPeerRequest::markSent);
            LinkFaults.Rule rule = context.faults.rule(peer);
            if (rule != null && rule.loses(ThreadLocalRandom.current().nextInt(100))) {
                continue; // an injected fault loses the batch, so its requests time out
            }
            underWay = requests;
            BatchHeader header = context.identity.header();
            if (rule == null) {
                post(header);
            } else {
                heldUp = context.loop.after(rule.delayMillis(), () -> post(header));
            }
        }
    }

    private List<PendingPeerRequest> takeBatch() {
        int most =
                (int) Math.clamp(EXPECTED_ANSWER_BYTES / answerBytesPerRequest, 1, MAX_BATCH_ITEMS);
        List<PendingPeerRequest> taken = new ArrayList<>();
        long bytes = 0;
        for (ArrayDeque<PendingPeerRequest> queue : queues) {
            while (taken.size() < most && !queue.isEmpty()) {
                PendingPeerRequest next = queue.element();
                int size = next.bytes();
                if (!next.answered()) {
                    bytes += size;
                    if (!taken.isEmpty() && (bytes > MAX_BATCH_BYTES || !fits(next, taken))) {
                        return taken;
                    }
                    taken.add(next);
                }
                queuedBytes -= size;
                queue.remove();
            }
        }
        return taken;
    }

    /**
     * Whether a request can be added to the batch. Requests about the ring are sent in batches of
     * their own, because a peer whose ring differs from this node's accepts no other requests.
     */
    private static boolean fits(PendingPeerRequest next, List<PendingPeerRequest> taken) {
        return next.request.isAboutTheRing() == taken.getLast().request.isAboutTheRing();
    }

    private void post(BatchHeader header) {
        heldUp = null;
        List<PendingPeerRequest> batch = underWay;
        thread.execute(() -> {
            PeerConnection.Result result = connection.post(header, batch);
            context.loop.execute(() -> {
                ended();
                switch (result) {
                    case Unanswered(Reply instead) -> batch.forEach(one -> one.answer(instead));
                    case Answered answered -> answered(batch, answered);
                }
            });
        });
    }

    private void ended() {
        heldUp = null;
        underWay = List.of();
        if (queuedBytes > 0) {
            arrangeFlush();
        }
    }

    private void answered(List<PendingPeerRequest> batch, Answered answered) {
        batches++;
        carried += batch.size();
        sentBytes += answered.sentBytes();
        receivedBytes += answered.bytes();
        double each = (double) answered.bytes() / batch.size();
        answerBytesPerRequest = Math.max(1, Math.max(each, 0.8 * answerBytesPerRequest));
        switch (answered.answer()) {
            case BatchAnswer.Replies(BatchHeader from, List<Reply> replies) -> {
                context.identity.observe(from, "");
                if (from.ringFingerprint() == context.identity.ringFingerprint()) {
                    context.otherRings.accepted(peer);
                }
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).answer(replies.get(i));
                }
            }
            case BatchAnswer.Refusal(Reason reason, String detail) -> {
                Reply refused = new Reply.Refused(reason, refusalText(reason, detail));
                batch.forEach(one -> one.answer(refused));
            }
        }
    }

    private String refusalText(Reason reason, String detail) {
        if (reason != Reason.RING_MISMATCH) {
            return detail;
        }
        String sentence =
                "%s has another ring: %s; this node has %s"
                        .formatted(peer, detail, context.identity.ringDescription());
        context.otherRings.refused(peer, sentence);
        return sentence;
    }

    /** Returns the reply to a request that did not fit into the queue. */
    Reply full() {
        return new Reply.Failed(
                Failure.NOT_SENT,
                "the queue to " + peer + " is full: " + queuedBytes + " bytes are waiting");
    }
}
