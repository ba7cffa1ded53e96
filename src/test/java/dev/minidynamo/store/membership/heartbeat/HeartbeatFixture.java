package dev.minidynamo.store.membership.heartbeat;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimProcess;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Nodes that do nothing but send each other heartbeats, over a network that loses and delays. */
final class HeartbeatFixture {

    static final long WALL_START = 1_700_000_000_000L;

    final SimLoop loop = new SimLoop();
    final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final SimRandom random;
    private final List<NodeId> ring = new ArrayList<>();
    double loss;
    long leastDelayNanos = 200_000;
    long mostDelayNanos = 2_000_000;

    HeartbeatFixture(long seed, int size) {
        random = new SimRandom(seed);
        for (int i = 1; i <= size; i++) {
            ring.add(new NodeId("n" + i));
        }
        ring.forEach(id -> nodes.put(id, new Node(id)));
    }

    Node node(int number) {
        return nodes.get(new NodeId("n" + number));
    }

    void startAll() {
        nodes.values().forEach(Node::start);
    }

    private long delay() {
        return leastDelayNanos + Math.floorMod(random.nextLong(), mostDelayNanos - leastDelayNanos);
    }

    private boolean lost() {
        return random.nextInt(1_000_000) < loss * 1_000_000;
    }

    /** One node; its process can be paused and killed. */
    final class Node implements Clock, Transport {

        final NodeId id;
        SimProcess process;
        FailureDetector failureDetector;
        boolean alive;
        long wallOffsetMillis;
        boolean synchronised = true;
        long blankMillisAgo = -1;
        int pings;
        final List<String> changes = new ArrayList<>();

        Node(NodeId id) {
            this.id = id;
            process = new SimProcess();
            failureDetector = build();
        }

        private FailureDetector build() {
            Scheduler scheduler = loop.scheduler(process);
            return new FailureDetector(id, ring, this, scheduler, this);
        }

        void start() {
            process = new SimProcess();
            alive = true;
            failureDetector = build();
            failureDetector.onChange(
                    (peer, now) -> changes.add(peer + " " + now + " at " + loop.nowMillis()));
            FailureDetector started = failureDetector;
            loop.at(loop.nowNanos(), process, started::start);
        }

        void kill() {
            process.end();
            alive = false;
        }

        void pause() {
            process.pause();
        }

        void resume() {
            process.resume(loop);
        }

        private BatchHeader header() {
            RecordCountWatermark mark =
                    synchronised ? new RecordCountWatermark(1, 1) : RecordCountWatermark.NONE;
            return new BatchHeader(id, 1, 1, 1, mark);
        }

        FailureDetector.Liveness sees(Node other) {
            return failureDetector.liveness(other.id);
        }

        @Override
        public long wallMillis() {
            return WALL_START + loop.nowMillis() + wallOffsetMillis;
        }

        @Override
        public long monotonicNanos() {
            return loop.nowNanos() - 7_000_000_000L;
        }

        @Override
        public void send(
                NodeId to,
                Request request,
                Priority priority,
                long timeoutMillis,
                Consumer<Reply> onReply) {
            pings++;
            SimProcess mine = process;
            FailureDetector asker = failureDetector;
            long sent = loop.nowNanos();
            boolean[] answered = {false};
            Consumer<Reply> once =
                    reply -> {
                        if (!answered[0]) {
                            answered[0] = true;
                            // A node's transport tells the failure detector of every outcome.
                            asker.observe(to, reply, loop.nowNanos() - sent);
                            onReply.accept(reply);
                        }
                    };
            loop.at(
                    loop.nowNanos() + timeoutMillis * 1_000_000,
                    mine,
                    () -> once.accept(new Reply.Failed(Reply.Failure.TIMEOUT, "")));
            Node target = HeartbeatFixture.this.nodes.get(to);
            if (!target.alive) {
                Reply refused = new Reply.Failed(Reply.Failure.UNREACHABLE, "refused");
                loop.at(loop.nowNanos() + delay(), mine, () -> once.accept(refused));
            } else if (!lost()) {
                SimProcess theirs = target.process;
                loop.at(
                        loop.nowNanos() + delay(),
                        theirs,
                        () -> {
                            Reply pong =
                                    new Reply.Pong(
                                            target.wallMillis(),
                                            target.synchronised,
                                            target.blankMillisAgo,
                                            RecordCountWatermark.NONE);
                            if (!lost()) {
                                loop.at(
                                        loop.nowNanos() + delay(),
                                        mine,
                                        () -> {
                                            asker.observe(target.header(), "");
                                            once.accept(pong);
                                        });
                            }
                        });
            }
        }
    }

    /** What every node believes of every other. */
    Map<String, FailureDetector.Liveness> beliefs() {
        Map<String, FailureDetector.Liveness> all = new TreeMap<>();
        for (Node a : nodes.values()) {
            for (Node b : nodes.values()) {
                if (a != b && a.alive) {
                    all.put(a.id + " of " + b.id, a.sees(b));
                }
            }
        }
        return all;
    }
}
