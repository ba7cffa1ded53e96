package dev.minidynamo.server.replication;

import dev.minidynamo.server.replication.PeerConnection.Result.Answered;
import dev.minidynamo.server.replication.PeerConnection.Result.Misdirected;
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
import java.util.UUID;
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

    /**
     * The maximum number of requests in a batch. It limits the time for which one batch occupies
     * the event loop of the peer.
     */
    private static final int MAX_BATCH_ITEMS = 1024;

    /** The approximate maximum size of a batch; a larger request is sent alone. */
    private static final int MAX_BATCH_BYTES = 4 << 20;

    /**
     * The maximum size of the queue, so that the requests for a peer that hangs cannot fill the
     * heap.
     */
    private static final long MAX_QUEUE_BYTES =
            Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** The expected size of a reply until the first answer has arrived. */
    private static final double INITIAL_REPLY_BYTES = 64;

    /**
     * The factor by which the expected size of a reply may fall with each batch. After long
     * replies, in contrast, the expected size rises at once.
     */
    private static final double REPLY_BYTES_DECAY = 0.8;

    private final NodeId peer;
    private final Context context;
    private final PeerConnection connection;
    private final ExecutorService sender;
    private final List<ArrayDeque<PendingPeerRequest>> queues = new ArrayList<>();
    private List<PendingPeerRequest> inFlight = List.of();
    private Scheduler.@Nullable Timer injectedDelay;
    private long queuedBytes;
    private long answeredBatches;
    private long answeredRequests;
    private long sentBytes;
    private long receivedBytes;
    private double answerBytesPerRequest = INITIAL_REPLY_BYTES;
    private boolean flushScheduled;

    /** The objects that all queues of a node share. */
    record Context(
            EventLoop loop,
            BatchHeaderExchange headerExchange,
            LinkFaults linkFaults,
            RingMismatchTracker mismatchedPeers,
            UUID process,
            @Nullable String secret,
            @Nullable SSLContext tls) {}

    PeerQueue(String name, ClusterConfig.Member peer, Context context) {
        this.peer = peer.id();
        this.context = context;
        this.connection = new PeerConnection(peer, context.process, context.secret, context.tls);
        this.sender = DiskWorkerThread.thread("to-" + peer.id() + "-" + name);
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
        scheduleFlush();
        return true;
    }

    PeerTrafficStats traffic() {
        return new PeerTrafficStats(
                answeredBatches, answeredRequests, sentBytes, receivedBytes, queuedBytes);
    }

    /** Aborts the current POST if all its requests have been answered or have timed out. */
    void abortIfAllTimedOut() {
        if (inFlight.isEmpty() || !inFlight.stream().allMatch(PendingPeerRequest::answered)) {
            return;
        }
        if (injectedDelay == null) {
            connection.abort();
        } else {
            injectedDelay.cancel();
            finishBatch();
        }
    }

    void close() {
        sender.shutdown();
        connection.abort();
    }

    private void scheduleFlush() {
        if (!flushScheduled && inFlight.isEmpty()) {
            flushScheduled = true;
            context.loop.whenIdle(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        // A closed queue sends nothing more, so its remaining requests time out.
        while (inFlight.isEmpty() && !sender.isShutdown()) {
            List<PendingPeerRequest> requests = takeBatch();
            if (requests.isEmpty()) {
                return;
            }
            requests.forEach(PendingPeerRequest::markSent);
            LinkFaults.Rule rule = context.linkFaults.rule(peer);
            if (rule != null && rule.loses(ThreadLocalRandom.current().nextInt(100))) {
                continue; // an injected fault loses the batch, so its requests time out
            }
            inFlight = requests;
            BatchHeader header = context.headerExchange.header();
            if (rule == null) {
                post(header);
            } else {
                injectedDelay = context.loop.after(rule.delayMillis(), () -> post(header));
            }
        }
    }

    private List<PendingPeerRequest> takeBatch() {
        int maxItems =
                (int) Math.clamp(EXPECTED_ANSWER_BYTES / answerBytesPerRequest, 1, MAX_BATCH_ITEMS);
        List<PendingPeerRequest> batch = new ArrayList<>();
        long bytes = 0;
        for (ArrayDeque<PendingPeerRequest> queue : queues) {
            while (batch.size() < maxItems && !queue.isEmpty()) {
                PendingPeerRequest next = queue.element();
                int size = next.bytes();
                if (!next.answered()) {
                    bytes += size;
                    if (!batch.isEmpty()
                            && (bytes > MAX_BATCH_BYTES || !canShareBatch(next, batch))) {
                        return batch;
                    }
                    batch.add(next);
                }
                queuedBytes -= size;
                queue.remove();
            }
        }
        return batch;
    }

    /**
     * Whether a request can be added to the batch. Requests about the ring are sent in batches of
     * their own, because a peer whose ring differs from this node's accepts no other requests.
     */
    private static boolean canShareBatch(PendingPeerRequest next, List<PendingPeerRequest> batch) {
        return next.request.isAboutTheRing() == batch.getLast().request.isAboutTheRing();
    }

    private void post(BatchHeader header) {
        injectedDelay = null;
        List<PendingPeerRequest> batch = inFlight;
        sender.execute(() -> {
            PeerConnection.Result result = connection.post(header, batch);
            context.loop.execute(() -> {
                finishBatch();
                switch (result) {
                    case Unanswered(Reply failure) ->
                            batch.forEach(pending -> pending.answer(failure));
                    case Misdirected(String detail) -> {
                        context.mismatchedPeers.misdirected(peer, detail);
                        Reply failure = new Reply.Failed(Failure.BROKEN, detail);
                        batch.forEach(pending -> pending.answer(failure));
                    }
                    case Answered answered -> onAnswer(batch, answered);
                }
            });
        });
    }

    private void finishBatch() {
        injectedDelay = null;
        inFlight = List.of();
        if (queuedBytes > 0) {
            scheduleFlush();
        }
    }

    private void onAnswer(List<PendingPeerRequest> batch, Answered answered) {
        answeredBatches++;
        answeredRequests += batch.size();
        sentBytes += answered.sentBytes();
        receivedBytes += answered.bytes();
        double bytesPerRequest = (double) answered.bytes() / batch.size();
        answerBytesPerRequest =
                Math.max(1, Math.max(bytesPerRequest, REPLY_BYTES_DECAY * answerBytesPerRequest));
        switch (answered.answer()) {
            case BatchAnswer.Replies(BatchHeader from, List<Reply> replies) -> {
                context.headerExchange.observe(from, "");
                if (from.ringFingerprint() == context.headerExchange.ringFingerprint()) {
                    context.mismatchedPeers.accepted(peer);
                }
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).answer(replies.get(i));
                }
            }
            case BatchAnswer.Refusal(Reason reason, String detail) -> {
                Reply refused = new Reply.Refused(reason, refusalText(reason, detail));
                batch.forEach(pending -> pending.answer(refused));
            }
        }
    }

    private String refusalText(Reason reason, String detail) {
        if (reason != Reason.RING_MISMATCH) {
            return detail;
        }
        String description =
                "%s has another ring: %s; this node has %s"
                        .formatted(peer, detail, context.headerExchange.ringDescription());
        context.mismatchedPeers.refused(peer, description);
        return description;
    }

    /** Returns the reply to a request that did not fit into the queue. */
    Reply queueFullReply() {
        return new Reply.Failed(
                Failure.NOT_SENT,
                "the queue to "
                        + peer
                        + " is full, because "
                        + peer
                        + " or the link to it is slow or overloaded");
    }
}
