package dev.minidynamo.store.hints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.HintManager.Loss;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Failure;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.CellLogFactory;
import dev.minidynamo.store.storage.index.IndexMemoryBudget;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimPorts;
import dev.minidynamo.teaching.simulator.SimProcess;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One node that holds hints, and the targets they are for, in virtual time. */
final class HintFixture implements Clock, Transport {

    static final long WALL_START = 1_700_000_000_000L;
    static final NodeId SELF = new NodeId("n1");
    static final NodeId N2 = new NodeId("n2");
    static final NodeId N3 = new NodeId("n3");

    final SimLoop loop = new SimLoop();
    SimDisk disk;
    HintOptions options = HintOptions.of(true, SyncMode.ALWAYS);
    long memoryBytes = Long.MAX_VALUE / 2;
    long reserveBytes;
    final Map<NodeId, Target> targets = new TreeMap<>();
    final List<String> losses = new ArrayList<>();
    final List<String> fatal = new ArrayList<>();
    long wallOffsetMillis;
    long counter;
    long syncs;
    SimProcess process = new SimProcess();
    NodeEnvironment environment;
    IndexMemoryBudget memory;
    DiskSpaceReserve space;
    @Nullable FailureDetector failureDetector;
    @Nullable HintManager manager;
    @Nullable IOException refusedToStart;

    /** Hints that are delivered up to this age. */
    static HintOptions ageing(long millis) {
        HintOptions o = HintOptions.of(true, SyncMode.ALWAYS);
        return new HintOptions(
                o.maxBytesPerTarget(), o.maxHintsPerTarget(), millis, o.sync(), o.segmentBytes());
    }

    /** Hints in logs with segments of this size. */
    static HintOptions inSegments(int bytes) {
        HintOptions o = HintOptions.of(true, SyncMode.ALWAYS);
        return new HintOptions(
                o.maxBytesPerTarget(), o.maxHintsPerTarget(), o.maxAgeMillis(), o.sync(), bytes);
    }

    HintFixture(long seed) {
        disk = new SimDisk(new SimRandom(seed));
        countSyncs();
        targets.put(N2, new Target());
        targets.put(N3, new Target());
    }

    private void countSyncs() {
        disk.setFaults((operation, path, ordinal) -> {
            syncs += operation == SimDisk.Operation.SYNC ? 1 : 0;
            return null;
        });
    }

    private final Ring ring = ringOf(SELF, N2, N3);

    /** Changes the members of the ring. */
    void setMembers(NodeId... members) {
        ring.replaceWith(ringOf(members));
    }

    private static Ring ringOf(NodeId... ids) {
        List<ClusterConfig.Member> members =
                Stream.of(ids)
                        .map(id -> new ClusterConfig.Member(id, id + ":1", "", null))
                        .toList();
        return new Ring(new ClusterConfig("test", members, 1, 1, 1, 1));
    }

    /** Whether the node is a replica of every key, or of none. */
    boolean isReplica = true;

    /** Whether the node has to catch up, as it finds out when it has opened its hints. */
    boolean isBehind;

    /** The copies of the node itself, and whether its store takes more. */
    final OwnStore own = new OwnStore();

    /** The store of the node that holds the hints. */
    final class OwnStore implements LocalReplica {

        final Map<Key, Cell> held = new TreeMap<>();
        boolean full;
        boolean atOnce;
        boolean mayTake = true;
        int takes;

        @Override
        public CellLogFactory logFactory() {
            return new CellLogFactory(
                    environment,
                    environment.hintWorker(),
                    environment.hintWorker(),
                    memory,
                    space,
                    /* maxBlockKeys= */ 128);
        }

        @Override
        public boolean isOwner(Key key) {
            return isReplica;
        }

        @Override
        public boolean holds(Key key, Version version) {
            return held.containsKey(key) && !version.isNewerThan(held.get(key).version());
        }

        @Override
        public boolean mayAnswer() {
            return mayTake;
        }

        @Override
        public boolean mayBeReaped(Version version) {
            return false;
        }

        @Override
        public void adopt(Key key, Cell cell, Consumer<Boolean> taken) {
            takes++;
            if (atOnce) {
                taken.accept(true);
                return;
            }
            loop.at(
                    loop.nowNanos() + 1_000_000,
                    process,
                    () -> {
                        if (!full) {
                            held.put(key, cell);
                        }
                        taken.accept(!full);
                    });
        }
    }

    /** A node that hints are for. */
    static final class Target {
        boolean alive;
        boolean silent;
        long delayNanos = 1_000_000;
        Reply.@Nullable Refused refusal;
        final Map<Key, Cell> held = new TreeMap<>();
        int writes;
        int mostUnderWay;
        int underWay;
    }

    Target target(NodeId id) {
        return targets.get(id);
    }

    HintManager hints() {
        return manager;
    }

    /** A world that has begun, with a reserve for a full disk. */
    static HintFixture started() {
        HintFixture fixture = new HintFixture(1);
        fixture.reserveBytes = 8 << 20;
        assertThat(fixture.start()).isTrue();
        return fixture;
    }

    /** Starts the process and waits until it holds its hints. */
    boolean start() {
        process = new SimProcess();
        manager = null;
        refusedToStart = null;
        failureDetector =
                new FailureDetector(SELF, ring.nodes(), this, loop.scheduler(process), this);
        environment =
                SimPorts.of(
                        loop, process, disk, this, new SimRandom(1), fatal::add, progress -> {});
        memory = new IndexMemoryBudget(memoryBytes);
        space =
                new DiskSpaceReserve(
                        environment, LogOptions.defaults("", 1).withReserve(reserveBytes));
        loop.at(
                loop.nowNanos(),
                process,
                () -> {
                    space.start();
                    failureDetector.start();
                    NodeContext nodeContext =
                            new NodeContext(
                                    SELF,
                                    ring,
                                    environment.clock(),
                                    environment.scheduler(),
                                    this,
                                    failureDetector);
                    HintManager hints =
                            new HintManager(
                                    nodeContext, own, environment, options, SiblingLimits.DEFAULT);
                    hints.open(() -> opened(hints), failure -> refusedToStart = failure);
                });
        loop.runUntil(() -> manager != null || refusedToStart != null || process.ended(), 60_000);
        return manager != null;
    }

    private void opened(HintManager opened) {
        manager = opened;
        own.mayTake = !isBehind;
        opened.onLoss((target, key, loss) -> losses.add(target + " " + key + " " + loss));
        opened.start();
    }

    long lost(Loss loss) {
        return losses.stream().filter(l -> l.endsWith(" " + loss)).count();
    }

    void kill() {
        process.end();
        disk.killProcess();
    }

    void losePower() {
        process.end();
        disk.losePower();
    }

    Version version() {
        return new Version(Version.timestampOf(wallMillis()) + ++counter, SELF, 7);
    }

    Cell.Live cell(String text) {
        return new Cell.Live(
                version(), text.getBytes(StandardCharsets.UTF_8), "text/plain", Cell.NEVER);
    }

    /** Stores a hint and waits for its outcome; null if the process died before. */
    @Nullable Reply store(NodeId target, String key, Cell cell) {
        List<Reply> results = new ArrayList<>();
        storeLater(target, key, cell, results::add);
        loop.runUntil(() -> !results.isEmpty() || process.ended(), 10_000);
        return results.isEmpty() ? null : results.getFirst();
    }

    void storeLater(NodeId target, String key, Cell cell, Consumer<Reply> done) {
        loop.at(loop.nowNanos(), process, () -> manager.store(target, Key.utf8(key), cell, done));
    }

    /**
     * Stores hints for {@code key<from>} to {@code key<to - 1>}, and waits until all are durable.
     */
    void storeMany(NodeId target, int from, int to) {
        int[] stored = {0};
        for (int i = from; i < to; i++) {
            storeLater(
                    target,
                    "key" + i,
                    cell("value" + i),
                    result -> {
                        assertThat(result).matches(Reply::isStored);
                        stored[0]++;
                    });
        }
        assertThat(loop.runUntil(() -> stored[0] == to - from, 60_000)).isTrue();
    }

    /** Waits until no hint is held any more. */
    boolean drained(long millis) {
        return loop.runUntil(() -> manager.status().count() == 0, millis);
    }

    HintStatus.Target status(NodeId target) {
        return manager.status().targets().stream()
                .filter(t -> t.target().equals(target))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public long wallMillis() {
        return WALL_START + loop.nowMillis() + wallOffsetMillis;
    }

    @Override
    public long monotonicNanos() {
        return loop.nowNanos();
    }

    @Override
    public void send(
            NodeId to,
            Request request,
            Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply) {
        Target target = target(to);
        SimProcess mine = process;
        boolean write = request instanceof Request.Write;
        if (write) {
            target.underWay++;
            target.mostUnderWay = Math.max(target.mostUnderWay, target.underWay);
        }
        long delay = target.delayNanos;
        loop.at(
                loop.nowNanos() + (target.silent ? timeoutMillis * 1_000_000 : delay),
                mine,
                () -> {
                    if (write) {
                        target.underWay--;
                    }
                    onReply.accept(answer(target, request));
                });
    }

    private Reply answer(Target target, Request request) {
        if (target.silent) {
            return new Reply.Failed(Failure.TIMEOUT, "");
        }
        if (!target.alive) {
            return new Reply.Failed(Failure.UNREACHABLE, "refused");
        }
        return switch (request) {
            case Request.Ping ping ->
                    new Reply.Pong(
                            WALL_START + loop.nowMillis(), true, -1, RecordCountWatermark.NONE);
            case Request.Write write ->
                    target.refusal == null ? take(target, write) : target.refusal;
            default -> throw new IllegalStateException("unexpected " + request);
        };
    }

    private static Reply take(Target target, Request.Write write) {
        target.writes++;
        Cell held = target.held.get(write.key());
        if (held != null && held.version().isNewerThan(write.cell().version())) {
            return new Reply.Superseded(held.version());
        }
        target.held.put(write.key(), write.cell());
        return new Reply.Written();
    }
}
