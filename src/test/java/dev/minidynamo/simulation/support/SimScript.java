package dev.minidynamo.simulation.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.InvariantMonitor;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A simulated cluster that a test takes through one story, step by step. */
public final class SimScript {

    public final SimCluster cluster;
    private final RingOfNextStart rings = new RingOfNextStart();

    /** The shipped node, with the ring that holds when it starts. */
    private static final class RingOfNextStart implements SimNodeFactory {
        private ClusterConfig config;
        private NodeId only;
        private NodeId older;
        private SiblingLimits limits;

        private NodeEnvironment talkingToOlder(NodeEnvironment ports) {
            Transport real = ports.remote();
            return ports.withRemote((to, request, priority, timeout, onReply) -> {
                boolean unknown = to.equals(older) && request instanceof Request.PrepareChange;
                Reply no = new Reply.Failed(Reply.Failure.UNKNOWN_REQUEST, "");
                real.send(
                        to,
                        request,
                        priority,
                        timeout,
                        reply -> onReply.accept(unknown ? no : reply));
            });
        }

        @Override
        public NodeAssembly assembly(NodeOptions given, NodeEnvironment real) {
            NodeOptions o = limits == null ? given : PlanQueries.withLimits(given, limits);
            NodeEnvironment ports = talkingToOlder(real);
            if (config == null || (only != null && !only.equals(o.self()))) {
                return new Production(o, ports);
            }
            NodeOptions changed =
                    new NodeOptions(
                            o.self(),
                            config,
                            o.store(),
                            o.hints(),
                            o.antiEntropy(),
                            o.coordinator());
            return new Production(changed, ports);
        }
    }

    /** From now on, this node seems not to know the latest request. */
    public void pretendToBeOlder(NodeId node) {
        rings.older = node;
    }

    /** Starts the nodes and waits until they know each other. */
    public SimScript(int nodes, int n, int r, int w, SimClusterSpec.Comparison comparison) {
        this(nodes, n, r, w, comparison, SyncMode.ALWAYS);
    }

    public SimScript(
            int nodes, int n, int r, int w, SimClusterSpec.Comparison comparison, SyncMode sync) {
        this(nodes, 0, n, r, w, comparison, sync);
    }

    /** The last {@code spares} nodes are not started. */
    public SimScript(
            int nodes,
            int spares,
            int n,
            int r,
            int w,
            SimClusterSpec.Comparison comparison,
            SyncMode sync) {
        this(shape(nodes, spares, n, r, w, comparison, sync), List.of());
        cluster.nodes.forEach(SimNode::boot);
        run(6_000);
    }

    /** Starts three members that a factory builds; a fourth node can join. Nothing is checked. */
    public static SimScript withSpare(SimNodeFactory factory) {
        return withSpare(3, factory);
    }

    public static SimScript withSpare(int members, SimNodeFactory factory) {
        return start(
                shape(members + 1, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS),
                factory);
    }

    /** Starts members that a factory builds, and that never compare copies. Nothing is checked. */
    public static SimScript of(int nodes, SimNodeFactory factory) {
        return start(
                shape(nodes, 0, 3, 2, 2, SimClusterSpec.Comparison.NEVER, SyncMode.ALWAYS),
                factory);
    }

    private static SimScript start(SimClusterSpec spec, SimNodeFactory factory) {
        SimScript script =
                new SimScript(new SimCluster(new SimulationPlan(1, spec, List.of()), factory));
        script.cluster.nodes.forEach(SimNode::boot);
        script.run(6_000);
        return script;
    }

    private SimScript(SimCluster cluster) {
        this.cluster = cluster;
    }

    private SimScript(SimClusterSpec spec, List<PlanStep> faults) {
        cluster = new SimCluster(new SimulationPlan(1, spec, faults), rings);
        cluster.setListener(new InvariantMonitor(cluster));
    }

    private static SimClusterSpec shape(
            int nodes,
            int spares,
            int n,
            int r,
            int w,
            SimClusterSpec.Comparison comparison,
            SyncMode sync) {
        return new SimClusterSpec(
                nodes,
                spares,
                n,
                r,
                w,
                SimClusterSpec.Traffic.MIXED,
                4,
                1_000,
                new SimNetwork.Rates(0, 0, 0, 100, 300),
                comparison,
                sync,
                SimClusterSpec.DEFAULT_VNODES,
                false);
    }

    public static SimScript notStarted(int nodes, int n, int r, int w) {
        return new SimScript(
                shape(nodes, 0, n, r, w, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS),
                List.of());
    }

    /** Nodes whose clocks are all to be ahead for a time; none is started. */
    public static SimScript withClocksAhead(int nodes, int n, int r, int w, long millis) {
        List<PlanStep> faults = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            faults.add(new PlanStep.Fault(0, FaultKind.CLOCK_JUMP, i, 0, 0, millis));
        }
        SimScript script =
                new SimScript(
                        shape(nodes, 0, n, r, w, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS),
                        faults);
        script.cluster.nodes.forEach(node -> node.clock.jump(millis));
        return script;
    }

    public void run(long millis) {
        runUntil(() -> false, millis);
    }

    /** Runs until the condition holds, at most for so long; whether it does. */
    public boolean runUntil(BooleanSupplier condition, long millis) {
        long end = cluster.loop.nowNanos() + millis * 1_000_000;
        while (!condition.getAsBoolean()) {
            if (!cluster.loop.runNextUntil(end)) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    public SimNode node(int index) {
        return cluster.nodes.get(index);
    }

    /** The nodes in the order of the key's preference list. */
    public List<Integer> order(int key) {
        return cluster.spec.byOwnership(key);
    }

    public void cut(int a, int b) {
        cluster.network.links().cut(a, b, 1);
        cluster.network.links().cut(b, a, 1);
    }

    public void join(int a, int b) {
        cluster.network.links().cut(a, b, -1);
        cluster.network.links().cut(b, a, -1);
    }

    /** Restarts these nodes with a ring of them alone. */
    public void restartAlone(List<Integer> members, int n, int r, int w) {
        restart(members, members, n, r, w);
    }

    /** Restarts all nodes with other limits for carts, and waits until they know each other. */
    public void restartWithLimits(SiblingLimits limits) {
        rings.limits = limits;
        cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, 100));
        run(6_000);
    }

    /** Gives one node a file with another r and w, from its next start on. */
    public void giveOtherQuorums(int node, int r, int w) {
        ClusterConfig all = cluster.spec.config();
        rings.config =
                new ClusterConfig(
                        all.cluster(), all.nodes(), all.vnodes(), all.n(), r, w, all.siblings());
        rings.only = SimClusterSpec.id(node);
    }

    /** Restarts nodes with a ring of these members; others that start later get it too. */
    public void restart(List<Integer> nodes, List<Integer> members, int n, int r, int w) {
        rings.only = null;
        List<ClusterConfig.Member> left =
                cluster.spec.config().nodes().stream()
                        .filter(member -> members.contains(SimClusterSpec.index(member.id())))
                        .toList();
        rings.config = new ClusterConfig("sim", left, 8, n, r, w);
        nodes.forEach(i -> node(i).endFor(SimNode.End.KILL, 200));
    }

    /** Asks one node for a change of the ring; what it answers. */
    public String change(int at, UnaryOperator<Membership> change) {
        Node running = node(at).node();
        String[] answer = {null};
        cluster.loop.at(
                cluster.loop.nowNanos(),
                node(at).process(),
                () ->
                        running.ringChanges()
                                .change(
                                        change.apply(running.ring().members()),
                                        a -> answer[0] = a));
        assertThat(runUntil(() -> answer[0] != null, 10_000)).isTrue();
        return answer[0];
    }

    /** Whether these nodes have the same ring and nothing left to move. */
    public boolean isSettled(int... nodes) {
        Node first = node(nodes[0]).node();
        for (int i : nodes) {
            Node node = node(i).node();
            if (node == null
                    || first == null
                    || node.ring().fingerprint() != first.ring().fingerprint()
                    || node.catchUp().mayAnswer() != ReadEligibility.YES
                    || node.antiEntropy().status().partitionsToSynchronise() > 0
                    || node.antiEntropy().status().strays() > 0) {
                return false;
            }
        }
        return true;
    }

    /** Begins a put; the outcome is in the first place once there is one. */
    public WriteOutcome[] beginPut(int at, Key key, int w, QuorumMode mode, byte[] value) {
        return begin(at, key, value, new OperationOptions(w, mode, 1_000));
    }

    private WriteOutcome[] begin(int at, Key key, byte[] value, OperationOptions options) {
        WriteOutcome[] outcome = {null};
        ValueToWrite put = new ValueToWrite(value, Cell.DEFAULT_CONTENT_TYPE, 0);
        call(at, coordinator -> coordinator.put(key, put, options, o -> outcome[0] = o));
        return outcome;
    }

    /** Writes what replaces all that its context tells of, or is kept beside it if that is null. */
    public WriteOutcome write(int at, Key key, String text, Siblings context) {
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000, context);
        WriteOutcome[] outcome = begin(at, key, text.getBytes(StandardCharsets.UTF_8), options);
        assertThat(runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return outcome[0];
    }

    public WriteOutcome put(int at, Key key, int w, QuorumMode mode) {
        WriteOutcome[] outcome = beginPut(at, key, w, mode, new byte[20]);
        assertThat(runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return outcome[0];
    }

    public WriteOutcome delete(int at, Key key, int w) {
        WriteOutcome[] outcome = {null};
        call(
                at,
                coordinator ->
                        coordinator.delete(
                                key,
                                new OperationOptions(w, QuorumMode.SLOPPY, 1_000),
                                o -> outcome[0] = o));
        assertThat(runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return outcome[0];
    }

    public ReadOutcome get(int at, Key key, int r, QuorumMode mode) {
        ReadOutcome[] outcome = {null};
        call(
                at,
                coordinator ->
                        coordinator.get(
                                key, new OperationOptions(r, mode, 1_000), o -> outcome[0] = o));
        assertThat(runUntil(() -> outcome[0] != null, 3_000)).isTrue();
        return outcome[0];
    }

    /** Lets a node's coordinator do something. */
    public void call(int at, Consumer<QuorumCoordinator> call) {
        SimNode node = node(at);
        QuorumCoordinator coordinator = node.node().coordinator();
        cluster.loop.at(cluster.loop.nowNanos(), node.process(), () -> call.accept(coordinator));
    }
}
