package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A simulated cluster: time, network and nodes. */
public final class SimCluster {

    private static final Map<Membership, Ring> RINGS = new ConcurrentHashMap<>();

    public final SimLoop loop = new SimLoop();
    public final SimClusterSpec spec;
    final SimNodeFactory nodeFactory;
    public final SimulationPlan plan;
    public final SimNetwork network;

    /** The receiver of all events. The default one ignores them. */
    public SimTraceListener trace = (what, detail, text) -> {};

    final List<ClusterConfig> files = new ArrayList<>();
    private PlanStep.Copies copies; // from the newest nodes.json
    private final List<Membership> rings = new ArrayList<>();
    private final Map<Long, Integer> numbers = new HashMap<>();
    private SimClusterListener listener = new SimClusterListener() {};
    public final List<SimNode> nodes = new ArrayList<>();
    public final SimOperator operator = new SimOperator(this);
    public final List<Key> keys = new ArrayList<>();

    public SimCluster(SimulationPlan plan, SimNodeFactory nodeFactory) {
        this.plan = plan;
        this.spec = plan.spec();
        this.nodeFactory = nodeFactory;
        copies = spec.copies();
        files.add(spec.config());
        numberOf(ring(spec.config()));
        for (int i = 0; i < spec.keys(); i++) {
            keys.add(SimClusterSpec.key(i));
        }
        SimRandom random = new SimRandom(plan.seed() ^ 0x5eed5eed5eedL);
        this.network = new SimNetwork(this, random.split());
        for (int i = 0; i < spec.nodes(); i++) {
            nodes.add(new SimNode(this, i, random.split()));
        }
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Fault fault && fault.kind() == FaultKind.LATE_START) {
                nodes.get(fault.node()).late = true;
            }
        }
    }

    /** Sets the listener that receives all further events. */
    public void setListener(SimClusterListener newObserver) {
        listener = newObserver;
    }

    public SimClusterListener listener() {
        return listener;
    }

    /** Returns the ring of a configuration, from a cache that all simulations share. */
    public static Ring ring(ClusterConfig config) {
        return ring(Membership.of(config));
    }

    static Ring ring(Membership members) {
        return RINGS.computeIfAbsent(members, Ring::new);
    }

    public Ring ring(int number) {
        return ring(rings.get(number));
    }

    SimNode node(NodeId id) {
        return nodes.get(SimClusterSpec.index(id));
    }

    public void after(long millis, Runnable task) {
        loop.at(loop.nowNanos() + millis * Clock.NANOS_PER_MILLI, task);
    }

    // ---- versions of nodes.json, numbered from 0

    /**
     * Gives the cluster a new {@code nodes.json}. Nodes that are not in it are removed at once. The
     * other nodes restart with it, one after the other, within {@code change.millis()}.
     */
    public void restartWith(PlanStep.NewRing change) {
        copies = change.copies() == null ? copies : change.copies();
        files.add(spec.config(change.members(), copies));
        trace.add(34, newestFile(), change::toString);
        long pause = 0;
        for (SimNode node : nodes) {
            if (file(newestFile()).ids().contains(node.id)) {
                after(pause, node::takeNewestFile);
                pause += change.millis() / nodes.size();
            } else if (node.isNamed()) {
                listener.removed(node);
                node.takeNewestFile();
            }
        }
    }

    int newestFile() {
        return files.size() - 1;
    }

    ClusterConfig file(int number) {
        return files.get(number);
    }

    /**
     * Whether the newest ring is the intended one: the ring of the newest {@code nodes.json} or, if
     * nodes have joined or left at runtime, a ring with the members that the operator wants.
     */
    public boolean hasDesiredRing() {
        Membership newest = rings.get(newestRing());
        if (!newest.membersFromFile()) {
            return operator.isDone(newest);
        }
        Membership now = Membership.of(newest.config());
        return operator.isDone(now)
                && Ring.fingerprintOf(now) == Ring.fingerprintOf(Membership.of(file(newestFile())));
    }

    // ---- rings, numbered from 0

    public int rings() {
        return rings.size();
    }

    /**
     * Returns the number of the newest ring that any node has had. Of two rings with the same age,
     * the one that appeared later counts as newer.
     */
    public int newestRing() {
        nodes.forEach(SimNode::ring);
        int newest = 0;
        for (int ring = 1; ring < rings.size(); ring++) {
            if (Membership.BY_AGE.compare(rings.get(ring), rings.get(newest)) >= 0
                    || (rings.get(ring).epoch() == 0 && isAbandonedFirstRing(newest))) {
                newest = ring;
            }
        }
        return newest;
    }

    /**
     * Whether this ring has the epoch 0 and only removed nodes have it. Example: only n4 has saved
     * the first ring when a new {@code nodes.json} removes n4. The other nodes never learn of that
     * ring, and build their first ring from the new file.
     */
    private boolean isAbandonedFirstRing(int ring) {
        return rings.get(ring).epoch() == 0
                && nodes.stream().noneMatch(node -> node.isNamed() && node.ring() == ring);
    }

    int numberOf(Ring ring) {
        Integer known = numbers.putIfAbsent(ring.fingerprint(), rings.size());
        if (known == null) {
            rings.add(ring.members());
            listener.newRing(rings.size() - 1);
        }
        int number = known == null ? rings.size() - 1 : known;
        if (ring.members().epoch() > rings.get(number).epoch()) {
            // The members have now agreed on this ring, which has raised its epoch.
            rings.set(number, ring.members());
        }
        return number;
    }

    public boolean isOn(int ring, SimNode node) {
        return rings.get(ring).contains(node.id);
    }

    public List<SimNode> members() {
        return nodes.stream().filter(node -> isOn(newestRing(), node)).toList();
    }

    public List<SimNode> owners(int ring, Key key) {
        return ring(ring).preferenceList(key).owners().stream().map(this::node).toList();
    }
}
