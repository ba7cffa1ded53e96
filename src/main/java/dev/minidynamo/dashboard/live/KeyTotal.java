package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.HashMap;
import java.util.Map;

/**
 * A lower bound for the keys of the cluster, which falls only if keys are deleted or expire. No
 * node's own count will do, because each gives keys away when another one joins.
 */
final class KeyTotal {

    private Map<String, Long> deadByNode = Map.of();
    private long atLeast;

    long after(ClusterSnapshot snapshot) {
        Map<String, Long> dead = new HashMap<>();
        long copies = 0;
        for (NodeSnapshot node : snapshot.nodes()) {
            StoreStatus store = node.report().store();
            copies += store.liveKeys();
            // A node that catches up also gets old tombstones.
            if (node.answering() && snapshot.catchUpOf(node).isEmpty()) {
                long now = store.tombstones() + store.expired();
                dead.put(node.id(), now);
                atLeast -= Math.max(0, now - deadByNode.getOrDefault(node.id(), now));
            }
        }
        deadByNode = dead;
        atLeast = Math.clamp(atLeast, snapshot.keys(), copies);
        return atLeast;
    }
}
