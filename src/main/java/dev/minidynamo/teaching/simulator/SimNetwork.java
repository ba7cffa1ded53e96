package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The network between simulated nodes. It can delay, lose, duplicate and reorder messages, and cut
 * links.
 *
 * <p>Every message is encoded and decoded as on a real network. As {@link Transport} requires,
 * every request gets exactly one reply, at its timeout at the latest.
 */
public final class SimNetwork {

    /**
     * The numbers of lost, duplicated and slow messages per thousand, and the range of latency.
     *
     * @param sweepMillis the maximum time between a timeout and its discovery by the sender, as in
     *     production. Within this time, the peer's answer that the deadline has passed can arrive.
     *     If 0, the peer gives no such answer.
     */
    public record Rates(
            int lostPerMille,
            int doublePerMille,
            int slowPerMille,
            long minMicros,
            long maxMicros,
            int sweepMillis) {

        /** Creates rates for senders that discover each timeout at once. */
        public Rates(int lost, int duplicated, int slow, long minMicros, long maxMicros) {
            this(lost, duplicated, slow, minMicros, maxMicros, 0);
        }

        /** Returns the same rates for senders that discover timeouts as late as in production. */
        public Rates withSweeps() {
            return new Rates(lostPerMille, doublePerMille, slowPerMille, minMicros, maxMicros, 10);
        }
    }

    /** The time of arrival that is reported for a lost message. */
    public static final long LOST = -1;

    /** The size limit of an encoded answer. The small values of a simulation never come near it. */
    private static final int ANSWER_BYTES = 8 << 20;

    private static final Reply OVERDUE =
            new Reply.Refused(
                    Reply.Reason.DEADLINE_PASSED, "not finished before the request's timeout");

    private final SimCluster cluster;
    private final SimLoop loop;
    private final SimRandom random;
    private final Rates base;
    private final SimProcess wire = new SimProcess();
    private final Links links;
    private final List<Call> calls = new ArrayList<>();

    /** The messages in flight that are to be dropped when they arrive. */
    private final List<Flight> doomed = new ArrayList<>();

    /** The highest number of unanswered requests at one time so far. */
    int mostCalls;

    SimNetwork(SimCluster cluster, SimRandom random) {
        this.cluster = cluster;
        this.loop = cluster.loop;
        this.random = random;
        this.base = cluster.spec.rates();
        this.links = new Links(cluster.spec.nodes());
    }

    public Links links() {
        return links;
    }

    /** A message on its way: a request, or the reply to that request. */
    public record Flight(int from, int to, Request request, long arrivesNanos) {}

    /**
     * Drops one message when it arrives. This draws no random number, so the run stays the same
     * until then.
     */
    public void lose(Flight flight) {
        doomed.add(flight);
    }

    /** The faults of each link, for each direction. */
    public static final class Links {

        private final int[][] cuts;
        private final long[][] slowMillis;
        private final long[][] holdMillis;
        private final long[][] nextMillis;
        private int lossPercent;
        private int doublePercent;
        private int lostTurnsPercent;
        private boolean healed;

        Links(int nodes) {
            cuts = new int[nodes][nodes];
            slowMillis = new long[nodes][nodes];
            holdMillis = new long[nodes][nodes];
            nextMillis = new long[nodes][nodes];
        }

        public void cut(int from, int to, int by) {
            cuts[from][to] = Math.max(0, cuts[from][to] + by);
        }

        public void reconnect(int from, int to) {
            cuts[from][to] = 0;
            slowMillis[from][to] = 0;
            holdMillis[from][to] = 0;
            nextMillis[from][to] = 0;
        }

        public boolean isCut(int from, int to) {
            return cuts[from][to] > 0;
        }

        public void slow(int from, int to, long millis) {
            slowMillis[from][to] = millis;
        }

        public void hold(int from, int to, long millis) {
            holdMillis[from][to] = millis;
        }

        /** Delays only the next message of a link. */
        public void delayNext(int from, int to, long millis) {
            nextMillis[from][to] = millis;
        }

        private long takeNextMillis(int from, int to) {
            long millis = nextMillis[from][to];
            nextMillis[from][to] = 0;
            return millis;
        }

        public void lose(int percent) {
            lossPercent = percent;
        }

        public void loseTurns(int percent) {
            lostTurnsPercent = percent;
        }

        public void duplicate(int percent) {
            doublePercent = percent;
        }

        /** Ends all faults. From then on, no message is lost, duplicated or slow. */
        public void heal() {
            for (int from = 0; from < cuts.length; from++) {
                for (int to = 0; to < cuts.length; to++) {
                    reconnect(from, to);
                }
            }
            lossPercent = 0;
            doublePercent = 0;
            lostTurnsPercent = 0;
            healed = true;
        }
    }

    /** Returns the transport for a process of a node. */
    Transport transport(SimNode self, SimProcess process) {
        return (to, request, priority, timeoutMillis, onReply) -> {
            SimNode peer = cluster.node(to).receiver();
            Call call = new Call(self, peer, process, request, onReply);
            calls.removeIf(c -> c.answered || c.process.ended());
            calls.add(call);
            mostCalls = Math.max(mostCalls, calls.size());
            long timeout = Math.max(0, timeoutMillis);
            Reply silence = new Reply.Failed(Reply.Failure.TIMEOUT, "no answer in time");
            long sweep = base.sweepMillis() == 0 ? 0 : random.nextInt(base.sweepMillis());
            at((timeout + sweep) * Clock.NANOS_PER_MILLI, process, () -> call.answer(silence));
            self.listener().asked(self, peer, request);
            RequestBatch.Item item = new RequestBatch.Item((int) timeout, priority, request);
            RequestBatch batch = new RequestBatch(last(self).header(), List.of(item));
            byte[] bytes = BatchCodec.encode(batch);
            cluster.trace.add(
                    1, Arrays.hashCode(bytes), () -> self.id + " -> " + to + "  " + request);
            transmit(call, null, () -> arrive(call, bytes, batch.header()));
        };
    }

    /**
     * Is called when the process of {@code node} has ended. About half of the unanswered requests
     * to it fail at once with a broken connection.
     */
    void processEnded(SimNode node) {
        for (Call call : List.copyOf(calls)) {
            if (call.to == node && !call.answered && random.nextInt(2) == 0) {
                fail(call, Reply.Failure.BROKEN, "the connection broke");
            }
        }
    }

    private void fail(Call call, Reply.Failure failure, String why) {
        Reply reply = new Reply.Failed(failure, why);
        transmit(call, reply, () -> at(0, call.process, () -> call.answer(reply)));
    }

    private void at(long delayNanos, SimProcess process, Runnable task) {
        loop.at(loop.nowNanos() + delayNanos, process, task);
    }

    /** Delivers a request or its reply once, twice or never. */
    private void transmit(Call call, @Nullable Reply reply, Runnable arrival) {
        SimNode from = reply == null ? call.from : call.to;
        SimNode to = reply == null ? call.to : call.from;
        int copies = happens(base.doublePerMille(), links.doublePercent) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            long arrives = LOST;
            if (links.isCut(from.index, to.index)
                    || happens(base.lostPerMille(), links.lossPercent)) {
                cluster.trace.add(2, to.index, () -> "lost: " + from.id + " -> " + to.id);
            } else {
                arrives = loop.nowNanos() + delayNanos(from.index, to.index);
            }
            cluster.listener().travels(from, to, call.request, reply, arrives);
            if (arrives != LOST) {
                Flight flight = new Flight(from.index, to.index, call.request, arrives);
                loop.at(
                        arrives,
                        wire,
                        () -> {
                            if (!doomed.remove(flight)) {
                                arrival.run();
                            }
                        });
            }
        }
    }

    private boolean happens(int perMille, int percent) {
        return !links.healed && (random.nextInt(1000) < perMille || random.nextInt(100) < percent);
    }

    private long delayNanos(int from, int to) {
        long spread = base.maxMicros() - base.minMicros();
        long micros = base.minMicros() + random.nextInt((int) spread + 1);
        if (!links.healed && random.nextInt(1000) < base.slowPerMille()) {
            micros += random.nextInt(1_500_000);
        }
        long millis = links.slowMillis[from][to] + links.takeNextMillis(from, to);
        if (links.holdMillis[from][to] > 0 && random.nextInt(2) == 0) {
            millis += links.holdMillis[from][to];
        }
        return micros * 1000 + millis * Clock.NANOS_PER_MILLI;
    }

    private void arrive(Call call, byte[] bytes, BatchHeader sent) {
        if (call.to.node() == null) {
            fail(call, Reply.Failure.UNREACHABLE, "connection refused");
        } else if (call.request instanceof Request.Turn
                && random.nextInt(100) < links.lostTurnsPercent) {
            fail(call, Reply.Failure.NOT_SENT, "the message about a turn is lost");
        } else {
            at(0, call.to.process(), () -> receive(call, bytes, sent));
        }
    }

    private void receive(Call call, byte[] bytes, BatchHeader sent) {
        RequestBatch decoded = read(bytes, BatchCodec::decodeRequests);
        RequestBatch batch = new RequestBatch(sent, decoded.items());
        BatchAnswer.Refusal refusal = call.to.admission().refusal(batch);
        if (refusal != null) {
            respond(call, refusal);
            return;
        }
        Node node = last(call.to);
        RequestHandler handler = node.admit(batch, call.processName, node.handler());
        Consumer<Reply> answer =
                reply -> respond(call, new BatchAnswer.Replies(node.header(), List.of(reply)));
        RequestBatch.Item item = batch.items().getFirst();
        handler.handle(
                batch.header().sender(),
                item.request(),
                base.sweepMillis() == 0
                        ? answer
                        : byDeadline(item.timeoutMillis(), call.to.process(), answer));
    }

    /**
     * Returns a receiver that passes on only the first reply. If the node has not replied within
     * {@code millis}, the reply {@link #OVERDUE} is passed on instead.
     */
    private Consumer<Reply> byDeadline(int millis, SimProcess process, Consumer<Reply> answer) {
        boolean[] answered = {false};
        Consumer<Reply> first =
                reply -> {
                    if (!answered[0]) {
                        answered[0] = true;
                        answer.accept(reply);
                    }
                };
        at(millis * Clock.NANOS_PER_MILLI, process, () -> first.accept(OVERDUE));
        return first;
    }

    private static Node last(SimNode node) {
        return Objects.requireNonNull(node.last());
    }

    private interface Decoder<T> {
        T decode(byte[] bytes) throws MalformedMessageException;
    }

    private static <T> T read(byte[] bytes, Decoder<T> decoder) {
        try {
            return decoder.decode(bytes);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("the codec does not read what it wrote", e);
        }
    }

    private void respond(Call call, BatchAnswer answer) {
        Reply reply = replyIn(answer);
        if (answer instanceof BatchAnswer.Replies) {
            call.to.listener().answered(call.to, call.request, reply);
        }
        byte[] bytes = BatchCodec.encode(answer, ANSWER_BYTES);
        cluster.trace.add(
                3,
                Arrays.hashCode(bytes),
                () -> call.from.id + " <- " + call.to.id + "  " + answer);
        BatchHeader sent = answer instanceof BatchAnswer.Replies replies ? replies.header() : null;
        transmit(call, reply, () -> at(0, call.process, () -> answered(call, bytes, sent)));
    }

    private static void answered(Call call, byte[] bytes, @Nullable BatchHeader sent) {
        BatchAnswer answer = read(bytes, BatchCodec::decodeAnswer);
        if (sent != null) {
            last(call.from).observe(sent, "");
        }
        call.answer(replyIn(answer));
    }

    private static Reply replyIn(BatchAnswer answer) {
        return switch (answer) {
            case BatchAnswer.Replies replies -> replies.replies().getFirst();
            case BatchAnswer.Refusal refusal ->
                    new Reply.Refused(refusal.reason(), refusal.detail());
        };
    }

    private static final class Call {

        private final SimNode from;
        private final SimNode to;
        private final SimProcess process;
        private final String processName;
        private final Request request;
        private final Consumer<Reply> onReply;
        private boolean answered;

        Call(
                SimNode from,
                SimNode to,
                SimProcess process,
                Request request,
                Consumer<Reply> onReply) {
            this.from = from;
            this.to = to;
            this.process = process;
            this.processName = from.processName();
            this.request = request;
            this.onReply = onReply;
        }

        void answer(Reply reply) {
            if (!answered) {
                answered = true;
                onReply.accept(reply);
            }
        }
    }
}
