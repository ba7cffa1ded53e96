package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;

import java.util.List;

/**
 * Snapshots of all disks, which an operator later starts as a separate cluster. Unlike copies of
 * the folders, they keep the id of the original cluster.
 */
final class ClusterFork {

    /**
     * The time for which the fork runs before it may delete a key. It is long enough for the
     * restored nodes to catch up, and for a pass over the tombstones.
     */
    private static final long START_MILLIS = 12_000;

    /**
     * The time for which the fork runs after it has deleted a key. It is long enough for the
     * removal of the tombstone.
     */
    private static final long REMOVAL_MILLIS = SimNodeOptions.GRACE_MILLIS + 4_000;

    private final SimCluster original;
    private final List<FolderCopy> snapshots;
    private final long copiedMillis;

    ClusterFork(SimCluster original) {
        this.original = original;
        this.copiedMillis = original.loop.nowMillis();
        this.snapshots = original.nodes.stream().map(FolderCopy::snapshot).toList();
    }

    /**
     * Starts the snapshots as a separate cluster, runs it up to the present time of the original
     * cluster, and returns the folder of one node. The run is deterministic, so forks with the same
     * snapshots, the same end time and the same {@code deletes} have the same history.
     *
     * @param deletes whether the fork deletes a key that no client of the original cluster uses
     */
    FolderCopy run(int node, boolean deletes) {
        SimulationPlan plan = new SimulationPlan(~original.plan.seed(), original.spec, List.of());
        SimCluster fork = new SimCluster(plan, original.nodeFactory);
        long now = original.loop.nowMillis();
        long lifeMillis = START_MILLIS + (deletes ? REMOVAL_MILLIS : 0);
        fork.loop.runFor(Math.max(copiedMillis, now - lifeMillis));
        for (SimNode copy : fork.nodes) {
            snapshots.get(copy.index).replace(copy);
            copy.boot();
        }
        if (deletes) {
            fork.after(START_MILLIS, () -> delete(fork.nodes.getFirst()));
        }
        fork.loop.runFor(now - fork.loop.nowMillis());
        return FolderCopy.snapshot(fork.nodes.get(node));
    }

    private static void delete(SimNode through) {
        Node running = through.node();
        if (running != null) {
            OperationOptions options = OperationOptions.of(1, QuorumMode.SLOPPY, 1_000);
            running.coordinator().delete(Key.utf8("only in the copy"), options, _ -> {});
        }
    }
}
