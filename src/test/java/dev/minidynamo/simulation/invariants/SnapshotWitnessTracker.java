package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds the nodes that start from a snapshot of their disk after all their peers have ended at
 * least once since the restore. No running process remembers that such a node had more data, so the
 * node cannot know of its loss (P13).
 */
final class SnapshotWitnessTracker {

    private final SimCluster cluster;
    private final Supplier<SimulationPlan> plan;
    private final StoreHistoryChecker stores;

    /** For each restored node that has not started yet, the peers that have run ever since. */
    private final Map<Integer, BitSet> witnesses = new TreeMap<>();

    private final Map<Integer, Map<Key, Version>> heldBefore = new TreeMap<>();
    private final BitSet startedWithoutWitness = new BitSet();

    SnapshotWitnessTracker(
            SimCluster cluster, Supplier<SimulationPlan> plan, StoreHistoryChecker stores) {
        this.cluster = cluster;
        this.plan = plan;
        this.stores = stores;
    }

    void restored(SimNode node) {
        if (PlanQueries.restoresSnapshot(plan.get(), node)) {
            BitSet running = new BitSet();
            cluster.nodes.forEach(peer -> running.set(peer.index, peer.node() != null));
            witnesses.put(node.index, running);
            Map<Key, Version> held = new TreeMap<>();
            cluster.keys.forEach(key -> held.put(key, stores.highestEver(node, key)));
            heldBefore.put(node.index, held);
        }
    }

    void ended(SimNode node) {
        witnesses.values().forEach(running -> running.clear(node.index));
    }

    void ready(SimNode node) {
        BitSet running = witnesses.remove(node.index);
        if (running != null && running.isEmpty()) {
            startedWithoutWitness.set(node.index);
        }
    }

    /**
     * Whether a node that was restored without knowing of its loss has reported an older copy of
     * the key than it had before the restore.
     */
    boolean hasMisled(Key key, ReplicaAnswersReport rounds) {
        return rounds.asked().replicas().stream().anyMatch(answer -> showsLoss(key, answer));
    }

    private boolean showsLoss(Key key, ReplicaAnswer answer) {
        int node = SimClusterSpec.index(answer.node());
        Version before = startedWithoutWitness.get(node) ? heldBefore.get(node).get(key) : null;
        return before != null
                && List.of(Kind.NEWEST, Kind.STALE, Kind.MISSING).contains(answer.answer())
                && (answer.version() == null || answer.version().compareTo(before) < 0);
    }

    boolean anyStartedWithoutWitness() {
        return !startedWithoutWitness.isEmpty();
    }
}
