package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * S5: after each event, the stored copies of keys that keep siblings are within their bounds.
 *
 * <p>Each owner accepts clients' writes up to the limits, and each coordinator that reaches no
 * owner adds at most the values of a full key. A merged copy has at most the sum of these.
 */
public final class SiblingBoundsChecker implements SimClusterListener {

    private record Stored(SimNode node, Key key, Siblings copy) {}

    private final SiblingLimits limits;
    private final int owners;
    private final int nodes;
    private final Map<Integer, List<Key>> byLeaf = new HashMap<>();
    private final List<Stored> unchecked = new ArrayList<>();

    public SiblingBoundsChecker(SimCluster cluster, List<Key> keys) {
        this.limits = SimNodeOptions.siblingLimits(cluster.spec);
        this.owners = PlanQueries.highestN(cluster.plan);
        this.nodes = cluster.spec.nodes();
        keys.forEach(this::follow);
    }

    void follow(Key key) {
        byLeaf.computeIfAbsent(MerkleTree.leafOf(key.token()), _ -> new ArrayList<>()).add(key);
    }

    /**
     * Collects each cell that the node stores, while the cell is still in memory. A later read from
     * the disk could fail because of an injected fault.
     */
    @Override
    public void opened(SimNode node, Node assembled) {
        WalStore store = assembled.store();
        store.queries()
                .onChange((leaf, _, hash) -> {
                    if (hash != 0 && node.node() == assembled) {
                        for (Key key : byLeaf.getOrDefault(leaf, List.of())) {
                            if (store.readNewest(key) instanceof Reply.Found(Siblings copy)) {
                                unchecked.add(new Stored(node, key, copy));
                            }
                        }
                    }
                });
    }

    public void afterEvent() {
        for (Stored stored : unchecked) {
            check(
                    stored,
                    stored.copy.values().size(),
                    (owners + nodes) * limits.maxValues(),
                    "values");
            check(stored, stored.copy.valueBytes(), (owners + nodes) * limits.maxBytes(), "bytes");
            check(
                    stored,
                    stored.copy.seen().size(),
                    owners * limits.maxVectorEntries() + nodes * limits.maxValues(),
                    "entries in its vector");
        }
        unchecked.clear();
    }

    private void check(Stored stored, int size, int bound, String what) {
        InvariantViolation.check(
                size <= bound,
                "S5",
                () -> stored.key + " has " + size + " " + what + " at " + stored.node.id);
    }
}
