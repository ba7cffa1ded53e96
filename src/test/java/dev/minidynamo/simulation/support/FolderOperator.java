package dev.minidynamo.simulation.support;

import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanRunner;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An operator who follows the advice of a node that refuses the folder of another one. The operator
 * changes only folders that the plan has replaced, or that were filled from these. So nodes that
 * refuse each other without a reason never converge.
 */
final class FolderOperator {

    /**
     * How often the operator looks at the nodes. The interval is long enough for a refused node to
     * end between two looks.
     */
    private static final long PERIOD_MILLIS = 12_000;

    private final SimCluster cluster;
    private final PlanRunner runner;
    private final Consumer<SimNode> moveAway;

    /**
     * @param moveAway keeps the folder of a node, before the node gets an empty one
     */
    FolderOperator(SimCluster cluster, PlanRunner runner, Consumer<SimNode> moveAway) {
        this.cluster = cluster;
        this.runner = runner;
        this.moveAway = moveAway;
    }

    void start() {
        cluster.after(PERIOD_MILLIS, this::look);
    }

    private void look() {
        start();
        vouchForTheLastHolders();
        putBackNeededMembers();
        for (SimNode node : cluster.nodes) {
            if (hasFoundedAnotherCluster(node)) {
                moveAwayAndWipe(node);
                return;
            }
            List<SimNode> refused =
                    cluster.nodes.stream().filter(peer -> refuses(node, peer)).toList();
            List<SimNode> forked =
                    refused.stream()
                            .filter(peer -> isForked(peer) || refusesFollowers(node))
                            .toList();
            forked.forEach(this::moveAwayAndWipe);
            if (!forked.isEmpty()) {
                return;
            }
            if (!refused.isEmpty() && isReplaced(node)) {
                node.endFor(SimNode.End.KILL, 200);
                FolderCopy.plain(node).replace(node);
            } else if (isStuckOnAFork(node)) {
                node.endFor(SimNode.End.KILL, 200);
            }
        }
    }

    /**
     * Restarts the nodes that ask for {@code --join}, but only if all members run, and fewer than
     * half of them still have their id or, if none has it, are copies. In all other cases, the
     * nodes have to manage by themselves.
     */
    private void vouchForTheLastHolders() {
        List<SimNode> members = cluster.members();
        if (members.stream().anyMatch(member -> member.node() == null)) {
            return;
        }
        List<NodeId> holders =
                ids(members, member -> member.node().catchUp().clusterIdentity().id() != null);
        if (holders.isEmpty()) {
            holders =
                    ids(
                            members,
                            member -> member.node().store().files().clusterId().isUncheckedCopy());
        }
        for (SimNode node : members) {
            if (2 * holders.size() < members.size()
                    && !holders.contains(node.id)
                    && advises(node, "--join=")) {
                node.join(holders);
                node.endFor(SimNode.End.KILL, 200);
            }
        }
    }

    private static List<NodeId> ids(List<SimNode> nodes, Predicate<SimNode> filter) {
        return nodes.stream().filter(filter).map(node -> node.id).toList();
    }

    private static boolean advises(SimNode node, String words) {
        return node.node() != null
                && node.node().problemMonitor().problems().stream()
                        .anyMatch(problem -> problem.text().contains(words));
    }

    /**
     * A member that has never caught up cannot tell its first start from a lost disk. So it refuses
     * a file that replaces a member whose data it lacks. The operator lists that member again, and
     * repeats the replacement once all members have caught up.
     */
    private void putBackNeededMembers() {
        List<SimNode> members = cluster.members();
        if (members.stream().anyMatch(member -> advises(member, "back into nodes.json"))) {
            long wished = bitsOf(cluster.nodes.stream().filter(SimNode::isNamed).toList());
            runner.perform(new PlanStep.NewRing(0, wished | bitsOf(members), 0));
            onceCaughtUp(members, () -> runner.perform(new PlanStep.NewRing(0, wished, 0)));
        }
    }

    private void onceCaughtUp(List<SimNode> members, Runnable then) {
        if (members.stream()
                .allMatch(member ->
                        member.node() != null
                                && member.node().catchUp().readEligibility()
                                        == ReadEligibility.YES)) {
            then.run();
        } else {
            cluster.after(100, () -> onceCaughtUp(members, then));
        }
    }

    private static long bitsOf(List<SimNode> nodes) {
        return nodes.stream().mapToLong(node -> 1L << node.index).sum();
    }

    private void moveAwayAndWipe(SimNode node) {
        moveAway.accept(node);
        runner.perform(new PlanStep.Fault(0, FaultKind.WIPE, node.index, 0, 200, 0));
    }

    /** An empty node founds a cluster of its own if its file lists no other member. */
    private boolean hasFoundedAnotherCluster(SimNode node) {
        return node.node() != null
                && PlanQueries.has(cluster.plan, FaultKind.WRONG_FILE, node)
                && isReplaced(node)
                && node.node().ring().nodes().size() == 1
                && node.node().problemMonitor().problems().stream()
                        .anyMatch(problem -> problem.subject().equals(NodeProblem.CLUSTER));
    }

    private static boolean refuses(SimNode node, SimNode peer) {
        return node.node() != null
                && node.node().horizon().doubts(peer.id)
                && node.node().problemMonitor().problems().stream()
                        .anyMatch(problem -> problem.subject().equals(NodeProblem.FOLDER));
    }

    /**
     * Whether a node cannot catch up because it has accepted the state of a fork. Such a node
     * refuses older values until it restarts.
     */
    private boolean isStuckOnAFork(SimNode node) {
        if (node.node() == null || !PlanQueries.mayMislead(cluster.plan)) {
            return false;
        }
        PurgeHorizon horizon = node.node().horizon();
        return horizon.highest().removed() > horizon.own().removed()
                && node.node().problemMonitor().problems().stream()
                        .anyMatch(problem -> problem.subject().equals("catching up"));
    }

    private boolean isForked(SimNode node) {
        return PlanQueries.has(cluster.plan, FaultKind.FORKED_FOLDER, node);
    }

    /** Whether the peers that a node refuses may have filled their folders from a fork. */
    private boolean refusesFollowers(SimNode node) {
        return PlanQueries.mayMislead(cluster.plan) && !isForked(node);
    }

    private boolean isReplaced(SimNode node) {
        return PlanQueries.LOST_FOLDERS.stream()
                .anyMatch(kind -> PlanQueries.has(cluster.plan, kind, node));
    }
}
