package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A cluster that has run with the same {@code nodes.json} as another one, in other folders. */
final class UnrelatedCluster {

    /** The time for which the cluster runs before its client writes, and again afterwards. */
    private static final long STEP_MILLIS = 2_000;

    /** The time in which copies of all folders get their branch, and catch up. */
    private static final long BRANCH_MILLIS = 6_000;

    private UnrelatedCluster() {}

    /**
     * Runs such a cluster up to the present time of the original one, and returns the folder of one
     * node. The cluster has just overwritten or deleted every key of the original, so its versions
     * would win there.
     */
    static FolderCopy folderOf(SimCluster original, int node) {
        SimulationPlan plan = new SimulationPlan(~original.plan.seed(), original.spec, List.of());
        SimCluster other = new SimCluster(plan, original.nodeFactory);
        other.loop.runFor(Math.max(0, original.loop.nowMillis() - 2 * STEP_MILLIS));
        other.nodes.forEach(SimNode::boot);
        other.after(STEP_MILLIS, () -> changeKeys(other.nodes.getFirst().node(), other.keys));
        other.loop.runFor(2 * STEP_MILLIS);
        return FolderCopy.snapshot(other.nodes.get(node));
    }

    /**
     * Like {@link #folderOf}, for a cluster that starts from copies of the present folders of the
     * original. Returns null if that cluster does not come up, for example because a folder is
     * lost.
     */
    static @Nullable FolderCopy folderOfACopy(SimCluster original, int node) {
        SimulationPlan plan = new SimulationPlan(~original.plan.seed(), original.spec, List.of());
        SimCluster other = new SimCluster(plan, original.nodeFactory);
        other.loop.runFor(Math.max(0, original.loop.nowMillis() - BRANCH_MILLIS - STEP_MILLIS));
        for (SimNode copy : other.nodes) {
            FolderCopy.plain(original.nodes.get(copy.index)).replace(copy);
            copy.boot();
        }
        other.after(BRANCH_MILLIS, () -> changeKeys(other.nodes.getFirst().node(), other.keys));
        other.loop.runFor(BRANCH_MILLIS + STEP_MILLIS);
        Node running = other.nodes.get(node).node();
        return running == null || running.catchUp().clusterIdentity().id() == null
                ? null
                : FolderCopy.snapshot(other.nodes.get(node));
    }

    private static void changeKeys(@Nullable Node through, List<Key> keys) {
        OperationOptions options = OperationOptions.of(1, QuorumMode.SLOPPY, 1_000);
        for (int i = 0; through != null && i < keys.size(); i++) {
            if (i % 2 == 0) {
                ValueToWrite value = new ValueToWrite(new byte[20], "text/plain", 0, 0);
                through.coordinator().put(keys.get(i), value, options, _ -> {});
            } else {
                through.coordinator().delete(keys.get(i), options, _ -> {});
            }
        }
    }
}
