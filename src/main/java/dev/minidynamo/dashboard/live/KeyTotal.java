package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.HashMap;
import java.util.Map;

/**
 * A lower bound for the number of keys in the cluster, which falls only if keys are deleted or
 * expire. The count of a single node is not enough, because each node gives keys away when another
 * one joins. While every key is on its N owners and nowhere else, the bound is the exact number.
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
            // New tombstones lower the bound. A node that is catching up is skipped, because it
            // also receives old tombstones.
            if (node.answering() && !snapshot.isCatchingUp(node)) {
                long now = store.tombstones() + store.expired();
                dead.put(node.id(), now);
                atLeast -= Math.max(0, now - deadByNode.getOrDefault(node.id(), now));
            }
        }
        deadByNode = dead;
        long fromCopies =
                isRingAtRest(snapshot)
                        ? Math.ceilDiv(runningCopies(snapshot), snapshot.config().n())
                        : 0;
        atLeast =
                isExact(snapshot)
                        ? fromCopies
                        : Math.clamp(atLeast, Math.max(snapshot.keys(), fromCopies), copies);
        return atLeast;
    }

    /** Whether each key has N copies, as far as the reports show it. */
    static boolean isExact(ClusterSnapshot snapshot) {
        return isRingAtRest(snapshot)
                && snapshot.nodes().stream()
                        .allMatch(node -> node.healthy() && !snapshot.lagOf(node).behind())
                && runningCopies(snapshot) % snapshot.config().n() == 0
                && runningCopies(snapshot) >= snapshot.keys() * snapshot.config().n();
    }

    /**
     * Whether no key is moving to another owner. A key that is moving can have more than N copies.
     */
    private static boolean isRingAtRest(ClusterSnapshot snapshot) {
        return snapshot.ring().members().staying().size() == snapshot.nodes().size()
                && snapshot.running()
                        .map(NodeSnapshot::report)
                        .allMatch(report ->
                                report.ringEpoch() == snapshot.ring().members().changes()
                                        && report.antiEntropy().strays() == 0);
    }

    private static long runningCopies(ClusterSnapshot snapshot) {
        return snapshot.running().mapToLong(node -> node.report().store().liveKeys()).sum();
    }
}
