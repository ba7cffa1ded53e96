package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.NoteTakingAssembly;
import dev.minidynamo.teaching.replay.capture.ReplayNoteBuffer;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.ReplayNoteArchive;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A simulated cluster whose nodes take notes, and a dashboard that reads them every second. */
final class NotedCluster {

    private static final long READ_MILLIS = 1_000;

    /** How far a replay reaches into the past, as in the dashboard. */
    private static final long SHOWN_MICROS = 180_000_000;

    final SimCluster cluster;
    ReplayNoteArchive archive = new ReplayNoteArchive();
    private final Map<NodeId, ReplayNoteBuffer> notebooks = new HashMap<>();
    private final Map<NodeId, Map<NodeId, Note.Fault>> faults = new HashMap<>();
    private Runnable afterEachTask = () -> {};
    private long processes;
    private @Nullable Siblings seen;

    NotedCluster(int nodes, int spares, SimClusterSpec.Comparison comparison) {
        SimClusterSpec spec =
                new SimClusterSpec(
                        nodes,
                        spares,
                        3,
                        2,
                        2,
                        SimClusterSpec.Traffic.SLOPPY,
                        1,
                        1_000,
                        new SimNetwork.Rates(0, 0, 0, 100, 300),
                        comparison,
                        SyncMode.ALWAYS,
                        8,
                        false);
        cluster = new SimCluster(new SimulationPlan(7, spec, List.of()), this::assembly);
        cluster.nodes.subList(0, nodes - spares).forEach(SimNode::boot);
        run(1_000);
        cluster.after(READ_MILLIS, this::readEverySecond);
    }

    static NotedCluster of(int nodes) {
        return new NotedCluster(nodes, 0, SimClusterSpec.Comparison.NEVER);
    }

    private NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
        ReplayNoteBuffer buffer = new ReplayNoteBuffer(environment.clock(), ++processes);
        notebooks.put(options.self(), buffer);
        return new NoteTakingAssembly(
                options, environment, buffer, () -> List.copyOf(faults(options.self()).values()));
    }

    /** Returns the faults that a node injects. As in a real node, they end with its process. */
    Map<NodeId, Note.Fault> faults(NodeId of) {
        return faults.computeIfAbsent(of, _ -> new TreeMap<>());
    }

    long nowMicros() {
        return SimClock.START_MILLIS * 1_000 + cluster.loop.nowNanos() / 1_000;
    }

    // ---- the dashboard

    private void readEverySecond() {
        read();
        cluster.after(READ_MILLIS, this::readEverySecond);
    }

    void read() {
        for (SimNode node : cluster.nodes) {
            if (node.node() != null && !node.process().paused()) {
                ReplayNoteArchive.Mark mark = archive.mark(node.id);
                var page = notebooks.get(node.id).page(mark.process(), mark.sequence());
                long now = nowMicros();
                archive.add(
                        node.id,
                        page,
                        new CollectedReplayNotes.Reading(now - 300, page.nowMicros(), now));
            }
        }
    }

    void tell(int node, CollectedReplayNotes.State state) {
        archive.add(
                new CollectedReplayNotes.Event(nowMicros(), SimClusterSpec.id(node - 1), state));
    }

    Replay replay(@Nullable String key) {
        return replay(key, 0);
    }

    Replay replay(@Nullable String key, long requestMicros) {
        read();
        long now = nowMicros();
        return ReplayBuilder.of(
                archive.collected(),
                new ReplayBuilder.Choice(
                        key == null ? null : Key.utf8(key),
                        now - SHOWN_MICROS,
                        now,
                        requestMicros,
                        now),
                Membership.of(cluster.spec.config()));
    }

    /** Returns the {@link #text} of all steps but the first. */
    List<String> steps(@Nullable String key) {
        return replay(key).recording().steps().stream().skip(1).map(NotedCluster::text).toList();
    }

    /** Returns the sentences of a step, without the nodes that have stored a write. */
    static String text(Recording.Step step) {
        return step.text().replaceFirst(" This is stored on [^.]+\\.", "");
    }

    List<String> keys() {
        return replay(null).recording().keys().stream().map(Recording.Place::name).toList();
    }

    // ---- what happens to the nodes, which are numbered from 1

    SimNode node(int number) {
        return cluster.nodes.get(number - 1);
    }

    NotedCluster run(long millis) {
        long end = cluster.loop.nowNanos() + millis * 1_000_000;
        do {
            afterEachTask.run();
        } while (cluster.loop.runNextUntil(end));
        return this;
    }

    void afterEachTask(Runnable observer) {
        afterEachTask = observer;
    }

    void kill(int node) {
        read();
        killFromOutside(node, CollectedReplayNotes.State.KILLED, 0);
    }

    /** Kills a node without reading its notes; the agent notices it later. */
    void killFromOutside(int node, CollectedReplayNotes.State state, long noticedAfter) {
        node(node).endFor(SimNode.End.KILL, 600_000);
        faults(node(node).id).clear();
        applyFaults();
        run(noticedAfter);
        tell(node, state);
    }

    void beginStart(int node) {
        tell(node, CollectedReplayNotes.State.STARTING);
        node(node).boot();
    }

    void start(int node) {
        beginStart(node);
        run(300);
        tell(node, CollectedReplayNotes.State.UP);
    }

    void pause(int node) {
        read();
        node(node).pause(600_000);
        tell(node, CollectedReplayNotes.State.PAUSED);
    }

    void resume(int node) {
        node(node).resume();
        run(150);
        tell(node, CollectedReplayNotes.State.UP);
    }

    /** Cuts the links between the nodes 1 to {@code first} and all other nodes. */
    void split(int first) {
        for (int one = 1; one <= first; one++) {
            for (int other = first + 1; other <= cluster.nodes.size(); other++) {
                disturb(one, other, 0);
            }
        }
    }

    /**
     * Delays the messages of a link or, if {@code delayMillis} is 0, cuts it. The fault is injected
     * at each of its two nodes that is running.
     */
    void disturb(int one, int other, int delayMillis) {
        for (SimNode end : List.of(node(one), node(other))) {
            NodeId peer = end == node(one) ? node(other).id : node(one).id;
            if (end.node() != null && !end.process().paused()) {
                faults(end.id).put(peer, new Note.Fault(peer, delayMillis == 0, delayMillis, 0));
            }
        }
        applyFaults();
    }

    /** Ends the faults of all nodes that are not paused. */
    void unite() {
        cluster.nodes.stream()
                .filter(node -> !node.process().paused())
                .forEach(node -> faults(node.id).clear());
        applyFaults();
    }

    private void applyFaults() {
        SimNetwork.Links links = cluster.network.links();
        cluster.nodes.forEach(
                one -> cluster.nodes.forEach(other -> links.reconnect(one.index, other.index)));
        faults.forEach((node, all) ->
                all.values()
                        .forEach(fault -> {
                            int a = SimClusterSpec.index(node);
                            int b = SimClusterSpec.index(fault.peer());
                            links.cut(a, b, fault.cut() ? 1 : 0);
                            links.cut(b, a, fault.cut() ? 1 : 0);
                            links.slow(a, b, fault.delayMillis());
                            links.slow(b, a, fault.delayMillis());
                        }));
    }

    // ---- clients

    NotedCluster put(int node, String key, String value) {
        return put(
                node,
                key,
                new ValueToWrite(
                        value.getBytes(StandardCharsets.UTF_8), Cell.DEFAULT_CONTENT_TYPE, 0));
    }

    NotedCluster put(int node, String key, ValueToWrite what) {
        OperationOptions options =
                OperationOptions.of(2, QuorumMode.SLOPPY, 2_000).withContext(seen);
        node(node).node().coordinator().put(Key.utf8(key), what, options, _ -> {});
        return run(400);
    }

    NotedCluster get(int node, String key) {
        OperationOptions options = OperationOptions.of(2, QuorumMode.SLOPPY, 2_000);
        node(node).node().coordinator().get(Key.utf8(key), options, this::onRead);
        return run(400);
    }

    private void onRead(ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Several several) {
            seen = several.held().context();
        }
    }
}
