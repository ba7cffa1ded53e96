package dev.minidynamo.simulation.support;

import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.List;

/**
 * An operator who follows the advice of a node that refuses the folder of another one. The operator
 * changes only folders that the plan has replaced. So nodes that refuse each other without a reason
 * never converge.
 */
final class FolderOperator {

    /** Long enough for a refused node to end in between. */
    private static final long PERIOD_MILLIS = 12_000;

    private final SimCluster cluster;
    private final FaultInjector injector;

    FolderOperator(SimCluster cluster, FaultInjector injector) {
        this.cluster = cluster;
        this.injector = injector;
    }

    void start() {
        cluster.after(PERIOD_MILLIS, this::look);
    }

    private void look() {
        start();
        for (SimNode node : cluster.nodes) {
            List<SimNode> refused =
                    cluster.nodes.stream().filter(peer -> refuses(node, peer)).toList();
            SimNode forked = refused.stream().filter(this::isForked).findFirst().orElse(null);
            if (forked != null) {
                injector.inject(new PlanStep.Fault(0, FaultKind.WIPE, forked.index, 0, 200, 0));
                return;
            }
            if (!refused.isEmpty() && isReplaced(node)) {
                node.endFor(SimNode.End.KILL, 200);
                List.of("node.json", "kv/horizon").forEach(node.disk()::remove);
            }
        }
    }

    private static boolean refuses(SimNode node, SimNode peer) {
        return node.node() != null
                && node.node().store().horizon().doubts(peer.id)
                && node.node().problemMonitor().problems().stream()
                        .anyMatch(problem -> problem.subject().equals(NodeProblem.FOLDER));
    }

    private boolean isForked(SimNode node) {
        return PlanQueries.has(cluster.plan, FaultKind.FORKED_FOLDER, node);
    }

    private boolean isReplaced(SimNode node) {
        return PlanQueries.LOST_FOLDERS.stream()
                .anyMatch(kind -> PlanQueries.has(cluster.plan, kind, node));
    }
}
