package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimNodeTools;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.Set;
import java.util.TreeSet;

/** I11: queues, hints and bytes in flight are within their limits, and every compaction ends. */
public final class ResourceBoundsChecker {

    private static final int MAX_BACKLOG = 2_000;
    private static final int MAX_CALLS = 20_000;
    private static final long COMPACTION_MILLIS = 20_000;

    /** The size of a large value, including its key and metadata. */
    static final int VALUE_BYTES = SimulationPlan.LARGE_BYTES + 200;

    private final SimCluster cluster;

    public ResourceBoundsChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns how many bytes a node's reads may hold beyond the limit, because their size is
     * counted only after they were admitted.
     */
    public interface Reads {
        long bytes(SimNode node);
    }

    /**
     * Checks the limits of all nodes. The value that reaches a limit is still let in, and a hint
     * that is replaced stays until the new one is durable.
     *
     * @param cellBytes the size of the largest cell that a replica may hold
     */
    public void checkBounds(long cellBytes, Reads reads) {
        for (SimNode node : cluster.nodes) {
            check(node, SimNodeTools.backlog(node), MAX_BACKLOG, "jobs waiting");
            if (node.node() != null) {
                checkBytes(node, node.node(), cellBytes, reads.bytes(node));
            }
        }
        int calls = SimNodeTools.mostCalls(cluster);
        InvariantViolation.check(
                calls <= MAX_CALLS, "I11", () -> calls + " requests were open at one time");
    }

    private void checkBytes(SimNode node, Node running, long cellBytes, long readBytes) {
        check(
                node,
                running.coordinator().status().inFlightBytes(),
                SimNodeOptions.maxInFlightBytes(cluster.spec) + cellBytes + readBytes,
                "bytes in flight");
        check(
                node,
                running.store().status().log().waitingBytes(),
                SimNodeOptions.MAX_QUEUE_BYTES + cellBytes,
                "bytes waiting for its log");
        for (HintStatus.Target target : running.hints().status().targets()) {
            check(
                    node,
                    target.bytes(),
                    SimNodeOptions.maxHintBytes(cluster.spec.comparison()) + cellBytes,
                    "bytes of hints for " + target.target());
        }
    }

    private static void check(SimNode node, long amount, long most, String what) {
        InvariantViolation.check(
                amount >= 0 && amount <= most,
                "I11",
                () -> node.id + " has " + amount + " " + what);
    }

    public void checkNothingInFlight() {
        for (SimNode node : cluster.members()) {
            check(node, node.node().coordinator().status().inFlightBytes(), 0, "bytes in flight");
        }
    }

    /** Compacts the stores of all members, and waits until this has ended. */
    public void compactAll() {
        Set<String> compacting = new TreeSet<>();
        for (SimNode node : cluster.members()) {
            compacting.add(node.id.value());
            cluster.loop.at(
                    cluster.loop.nowNanos(),
                    node.process(),
                    () ->
                            node.node()
                                    .store()
                                    .upkeep()
                                    .compact(done -> compacting.remove(node.id.value())));
        }
        cluster.loop.runUntil(compacting::isEmpty, COMPACTION_MILLIS);
        InvariantViolation.check(
                compacting.isEmpty(), "I11", () -> "compactions that never end: " + compacting);
    }
}
