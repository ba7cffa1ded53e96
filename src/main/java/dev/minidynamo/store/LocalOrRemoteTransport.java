package dev.minidynamo.store;

import dev.minidynamo.store.membership.RingGossip;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.replica.Replica;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The transport for all parts of a node. Requests to this node itself go to its handler, on the
 * event loop. All other requests go to the network, and the failure detector learns their outcomes.
 *
 * <p>A process that has been replaced sends only heartbeats and rings. It thus coordinates nothing,
 * whether for a client or in the background, and never counts its own outdated copies.
 */
public final class LocalOrRemoteTransport implements Transport {

    private static final Reply LOCAL_TIMEOUT =
            new Reply.Failed(Reply.Failure.TIMEOUT, "the own disk did not answer");

    /** The reply if the ring has changed meanwhile. The request may have been carried out. */
    static final Reply RING_CHANGED =
            new Reply.Refused(Reason.RING_MISMATCH, "the ring has changed");

    /** The reply if one of the two nodes doubts the other; see {@link PurgeHorizon}. */
    private static final Reply OTHER_HISTORY =
            new Reply.Refused(
                    Reason.NOT_SYNCHRONISED, "the two data folders may have different histories");

    private static final Reply BYPASSED =
            new Reply.Refused(
                    Reason.NOT_SYNCHRONISED,
                    "the other members look for this node at another address");

    private final NodeId self;
    private final Clock clock;
    private final Scheduler scheduler;
    private final Transport remote;

    private final Ring ring;

    /** The number of unanswered reads, and of writes that repair a copy, by key. */
    private final Map<Key, Integer> readsUnderWay = new HashMap<>();

    /**
     * The parts that the transport calls. They need the transport themselves, so they are set after
     * its construction, before anything is sent.
     */
    @SuppressWarnings("NullAway.Init")
    private Parts parts;

    /** The parts of the node that the transport calls. */
    record Parts(
            RequestHandler handler,
            FailureDetector failureDetector,
            RingGossip gossip,
            PurgeHorizon horizon,
            ClusterIdentity identity) {}

    LocalOrRemoteTransport(NodeId self, NodeEnvironment environment, Ring ring) {
        this.ring = ring;
        this.self = self;
        this.clock = environment.clock();
        this.scheduler = environment.scheduler();
        this.remote = environment.remote();
    }

    void connect(Parts connected) {
        parts = connected;
    }

    RequestHandler handler() {
        return (from, request, onReply) -> {
            if (isRefused(from, request)) {
                onReply.accept(OTHER_HISTORY);
            } else {
                parts.handler.handle(from, request, onReply);
            }
        };
    }

    /**
     * Whether a request to or from a peer is refused, because this node doubts the peer's data
     * folder; see {@link PurgeHorizon}. With such a peer, a node exchanges only heartbeats and
     * requests about the ring.
     */
    private boolean isRefused(NodeId peer, Request request) {
        return parts.horizon.doubts(peer)
                && !(request instanceof Request.Ping || request.isAboutTheRing());
    }

    void intercept(UnaryOperator<RequestHandler> interceptor) {
        parts =
                new Parts(
                        interceptor.apply(parts.handler),
                        parts.failureDetector,
                        parts.gossip,
                        parts.horizon,
                        parts.identity);
    }

    /** A pending request. It is answered exactly once, at the latest when it times out. */
    private final class Call {

        final NodeId to;
        final Request request;
        final Priority priority;
        final long deadlineNanos;
        final Consumer<Reply> onReply;
        final long fingerprint = ring.fingerprint();
        Scheduler.Timer timer = () -> {};
        boolean answered;
        boolean repeated;

        Call(
                NodeId to,
                Request request,
                Priority priority,
                long timeoutMillis,
                Consumer<Reply> onReply) {
            this.to = to;
            this.request = request;
            this.priority = priority;
            this.deadlineNanos = clock.monotonicNanos() + timeoutMillis * Clock.NANOS_PER_MILLI;
            this.onReply = onReply;
        }

        boolean isOutdated() {
            return fingerprint != ring.fingerprint() && !request.isAboutTheRing();
        }

        long remainingMillis() {
            return (deadlineNanos - clock.monotonicNanos()) / Clock.NANOS_PER_MILLI;
        }

        void answerIfLate(Reply reply) {
            timer = scheduler.after(Math.max(0, remainingMillis()) + 1, () -> answer(reply));
        }

        void answer(Reply reply) {
            if (!answered) {
                answered = true;
                countRead(request, -1);
                timer.cancel();
                scheduler.attempt(() -> onReply.accept(reply));
            }
        }
    }

    @Override
    public void send(
            NodeId to,
            Request request,
            Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply) {
        Call call = new Call(to, request, priority, timeoutMillis, onReply);
        countRead(request, 1);
        if (parts.gossip.addresses().isBypassed() && !request.isGossip()) {
            scheduler.execute(() -> call.answer(BYPASSED));
        } else if (parts.identity.isWaiting() && !request.isGossip()) {
            scheduler.execute(() -> call.answer(ClusterIdentity.UNDECIDED));
        } else if (to.equals(self)) {
            scheduler.execute(() -> handleLocally(call));
        } else if (isRefused(to, request)) {
            scheduler.execute(() -> call.answer(OTHER_HISTORY));
        } else {
            sendRemotely(call, timeoutMillis);
        }
    }

    private void countRead(Request request, int sign) {
        Key key =
                switch (request) {
                    case Request.Read read -> read.key();
                    case Request.Write write when write.cause() != Request.Cause.CLIENT ->
                            write.key();
                    default -> null;
                };
        if (key != null) {
            readsUnderWay.merge(key, sign, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /**
     * Whether a read or a repair of this node may still write a value of the key back. The key's
     * tombstone has to stay meanwhile, however old it is (P7).
     *
     * <p>Example: n3 has missed a delete, and answers a read with the old value. Then it gets the
     * tombstone, which is removed at once. A late answer of n1 would now lack the key, and the read
     * would repair n1 with the old value.
     */
    boolean isReadingOrRepairing(Key key) {
        return readsUnderWay.containsKey(key);
    }

    private void handleLocally(Call call) {
        if (call.isOutdated()) {
            call.answer(RING_CHANGED);
        } else if (!scheduler.attempt(
                () -> parts.handler.handle(self, call.request, call::answer))) {
            call.answer(new Reply.Failed(Reply.Failure.BROKEN, "this node failed, by a bug"));
        }
        if (!call.answered) {
            call.answerIfLate(LOCAL_TIMEOUT);
        }
    }

    /**
     * Sends a request to another node. If that node refuses the request because the two rings
     * differ, both nodes adopt the newer ring. If this is the ring of this node, the request is
     * sent once more. Otherwise, the caller gets the refusal, and has to look up the owners of the
     * key again.
     */
    private void sendRemotely(Call call, long timeoutMillis) {
        long sentNanos = clock.monotonicNanos();
        Consumer<Reply> onReceived =
                sent -> {
                    Reply received = parts.identity.admit(call.to, sent);
                    if (!(call.request instanceof Request.Ping)) {
                        long elapsedNanos = clock.monotonicNanos() - sentNanos;
                        parts.failureDetector.observe(call.to, received, elapsedNanos);
                    }
                    Reply reply = isOfAnotherRing(call, received) ? RING_CHANGED : received;
                    if (!call.repeated
                            && reply.isRefusal(Reason.RING_MISMATCH)
                            && !call.request.isAboutTheRing()) {
                        call.answerIfLate(reply);
                        parts.gossip.exchange(call.to, () -> sendAgain(call, reply));
                    } else if (isRefused(call.to, call.request)) {
                        call.answer(OTHER_HISTORY);
                    } else {
                        call.answer(hasOutdatedCell(call.to, reply) ? Replica.OUTDATED : reply);
                    }
                };
        remote.send(call.to, call.request, call.priority, timeoutMillis, onReceived);
    }

    /**
     * Whether the other node had another ring when it answered. Its ring can change after it has
     * admitted the request ({@link NodeRequestHandler#handle}).
     */
    private boolean isOfAnotherRing(Call call, Reply reply) {
        return !call.request.isAboutTheRing()
                && !(reply instanceof Reply.Refused || reply instanceof Reply.Failed)
                && parts.failureDetector.peer(call.to).ringFingerprint() != call.fingerprint;
    }

    /**
     * Whether a reply contains a value that may have been deleted. A repair would bring it back.
     */
    private boolean hasOutdatedCell(NodeId from, Reply reply) {
        return switch (reply) {
            case Reply.Found(Cell cell) -> parts.horizon.isOutdated(from, cell);
            case Reply.Cells(List<Reply.KeyCell> cells) ->
                    cells.stream().anyMatch(copy -> parts.horizon.isOutdated(from, copy.cell()));
            default -> false;
        };
    }

    private void sendAgain(Call call, Reply refusal) {
        if (!call.answered && call.remainingMillis() > 0 && !call.isOutdated()) {
            call.timer.cancel();
            call.repeated = true;
            sendRemotely(call, call.remainingMillis());
        } else {
            call.answer(refusal);
        }
    }
}
