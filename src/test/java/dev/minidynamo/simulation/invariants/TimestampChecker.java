package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeTools;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.function.Supplier;

/**
 * Checks the timestamps of versions. P8: while most clocks are right, no version is from the
 * future.
 */
final class TimestampChecker {

    /** How far ahead of the true time the versions of a restarted node may be, plus a margin. */
    private static final long DRIFT_MILLIS = 4_000;

    private final SimCluster cluster;
    private final Supplier<SimulationPlan> plan;
    private final long[] last;

    /** The highest time on the hybrid clock of a node that knew at most half of the clocks. */
    private long trustedUpToMillis;

    /**
     * Whether a node that had to trust its own clock has given out a version from the future. Once
     * the others know this version, their hybrid clocks are above it.
     */
    private boolean anyTrustedItself;

    TimestampChecker(SimCluster cluster, Supplier<SimulationPlan> plan) {
        this.cluster = cluster;
        this.plan = plan;
        this.last = new long[cluster.spec.nodes()];
    }

    void saw(Version version) {
        int writer = SimClusterSpec.index(version.writer());
        last[writer] = Math.max(last[writer], version.timestamp());
    }

    /** The highest timestamp that the node was seen to give out; 0 if none. */
    long lastOf(SimNode node) {
        return last[node.index];
    }

    /** Returns the true time, which a correct clock shows. */
    long nowMillis() {
        return SimClock.START_MILLIS + cluster.loop.nowMillis();
    }

    /** Returns the true time minus the time in this version. */
    long ageMillis(Version version) {
        return nowMillis() - version.wallMillis();
    }

    /**
     * Records how far the hybrid clock of a node is ahead while the node has to trust its own wall
     * clock. This must be recorded when a version is assigned, not when it is stored, for two
     * reasons. When the version is stored, its writer may already know the other clocks. And the
     * other nodes follow the writer's hybrid clock even if no store ever has the version.
     */
    void afterEvent() {
        long limit = Version.timestampOf(nowMillis() + DRIFT_MILLIS);
        for (SimNode node : cluster.nodes) {
            Node running = node.opened();
            if (running != null
                    && NodeTools.lastTimestamp(running) > limit
                    && running.failureDetector().knownClocks() <= 0.5) {
                trustedUpToMillis =
                        Math.max(
                                trustedUpToMillis,
                                NodeTools.lastTimestamp(running) >>> Version.COUNTER_BITS);
            }
        }
    }

    void notFromTheFuture(SimNode node, Key key, Version version) {
        long ahead = -ageMillis(version);
        anyTrustedItself |= ahead > DRIFT_MILLIS && version.wallMillis() <= trustedUpToMillis;
        InvariantViolation.check(
                ahead <= DRIFT_MILLIS
                        || anyTrustedItself
                        || PlanQueries.manyClocksAreWrong(plan.get()),
                "P8",
                () -> node.id + " took " + version + " of " + key + ", " + ahead + " ms ahead");
    }
}
