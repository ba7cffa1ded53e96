package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;

import java.util.List;

/** Backups of all nodes, which an operator later starts as a separate cluster. */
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
    private final List<FolderCopy> backups;
    private final long copiedMillis;

    ClusterFork(SimCluster original, boolean wholeFolders) {
        this.original = original;
        this.copiedMillis = original.loop.nowMillis();
        this.backups =
                original.nodes.stream()
                        .map(node ->
                                wholeFolders
                                        ? FolderCopy.whole(node)
                                        : FolderCopy.byTheManual(node))
                        .toList();
    }

    /**
     * Starts the backups as a separate cluster, runs it up to the present time of the original
     * cluster, and returns the folder of one node. The run is deterministic, so forks with the same
     * backups, the same end time and the same {@code deletes} have the same history.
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
            backups.get(copy.index).replace(copy);
            copy.boot();
        }
        if (deletes) {
            fork.after(START_MILLIS, () -> delete(fork.nodes.getFirst()));
        }
        fork.loop.runFor(now - fork.loop.nowMillis());
        return FolderCopy.whole(fork.nodes.get(node));
    }

    private static void delete(SimNode through) {
        Node running = through.node();
        if (running != null) {
            OperationOptions options = OperationOptions.of(1, QuorumMode.SLOPPY, 1_000);
            running.coordinator().delete(Key.utf8("only in the copy"), options, _ -> {});
        }
    }
}
