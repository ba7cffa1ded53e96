package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * I13: a node that keeps refusing does not call itself healthy. A process that has been unable to
 * work for the same reason for {@value #MAX_SILENT_MILLIS} ms, without progress, reports a problem.
 * Ending the process also satisfies this rule.
 */
public final class HealthChecker {

    private static final long MAX_SILENT_MILLIS = 18_000;

    /** A reason for which a node refuses requests. */
    private record Refusal(int node, String what) {}

    /** The time since which a refusal has been seen in the same state. */
    private record Since(List<Long> state, long millis) {}

    private final SimCluster cluster;
    private final Map<Refusal, Since> refusals = new HashMap<>();

    public HealthChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks now, and twice a second from now on. */
    public void start() {
        cluster.after(500, this::start);
        cluster.nodes.forEach(this::check);
    }

    private void check(SimNode node) {
        Node running = node.node();
        if (running == null || node.process().paused()) {
            return;
        }
        int pending = running.catchUp().pendingPartitions();
        boolean behind = running.catchUp().readEligibility() != ReadEligibility.YES || pending > 0;
        long progress = behind ? running.catchUp().progress() : 0;
        check(node, "refuses reads", behind, progress);
        check(node, "refuses writes", running.store().cells().status().spaceShort(), 0);
        check(node, "gives out no versions", running.timestampGuard().refusal() != null, 0);
        check(node, "has lost its folder", node.faults.isFolderDeleted(), 0);
    }

    private void check(SimNode node, String what, boolean refuses, long progress) {
        Refusal refusal = new Refusal(node.index, what);
        if (!refuses) {
            refusals.remove(refusal);
            return;
        }
        long now = cluster.loop.nowMillis();
        Since first =
                refusals.merge(
                        refusal,
                        new Since(List.of(node.interruptedNanos(), progress), now),
                        (before, latest) -> before.state.equals(latest.state) ? before : latest);
        InvariantViolation.check(
                now - first.millis < MAX_SILENT_MILLIS
                        || !node.node().problemMonitor().problems().isEmpty(),
                "I13",
                () -> node.id + " " + what + ", and has long called itself healthy");
    }
}
