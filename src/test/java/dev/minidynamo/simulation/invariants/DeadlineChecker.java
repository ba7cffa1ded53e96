package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.teaching.simulator.SimBulkClient.Attempt;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes with a deadline.
 *
 * <ul>
 *   <li>P2: no such write gets a version that is later than its deadline, whatever the clocks say.
 *       For a delete that was not acknowledged, {@link TombstoneOriginChecker} checks this.
 *   <li>P6: no such write wins against a write that begins after its client has given it up. If a
 *       clock has been wrong, this is demanded only if the clock of the later write's coordinator
 *       has passed the deadline by then.
 * </ul>
 */
public final class DeadlineChecker {

    private final SimCluster cluster;

    /** The writes whose versions are known, from an answer or from a message with their value. */
    private final Map<RecordedOperation, Version> versions = new LinkedHashMap<>();

    /** For each node, the most that its clock has been behind the right time. */
    private final long[] behindMillis;

    private boolean anyClockWasWrong;

    DeadlineChecker(SimCluster cluster) {
        this.cluster = cluster;
        this.behindMillis = new long[cluster.nodes.size()];
    }

    void afterEvent() {
        long rightMillis = SimClock.START_MILLIS + cluster.loop.nowMillis();
        for (SimNode node : cluster.nodes) {
            long behind = rightMillis - node.clock.wallMillis();
            behindMillis[node.index] = Math.max(behindMillis[node.index], behind);
            anyClockWasWrong |= behind != 0;
        }
    }

    boolean anyClockWasWrong() {
        return anyClockWasWrong;
    }

    void versioned(RecordedOperation write, Version version) {
        versions.put(write, version);
        long lateMillis = version.wallMillis() - write.attempt.deadlineMillis();
        InvariantViolation.check(
                lateMillis <= 0,
                "P2",
                () -> version + " is " + lateMillis + " ms after the deadline of " + write);
    }

    /** Checks P6, once no write is under way any more. */
    public void checkOrder() {
        for (RecordedOperation abandoned : versions.keySet()) {
            if (!abandoned.attempt.equals(Attempt.PATIENT)) {
                versions.keySet().forEach(later -> checkOrder(abandoned, later));
            }
        }
    }

    private void checkOrder(RecordedOperation abandoned, RecordedOperation later) {
        long beganMillis = later.invokedNanos / Clock.NANOS_PER_MILLI;
        if (!later.key.equals(abandoned.key)
                || later.attempt == abandoned.attempt
                || beganMillis < abandoned.attempt.giveUpMillis()) {
            return;
        }
        long earliestClock =
                SimClock.START_MILLIS + beganMillis - behindMillis[later.request.node()];
        boolean excused = anyClockWasWrong && earliestClock <= abandoned.attempt.deadlineMillis();
        if (!excused && versions.get(abandoned).isNewerThan(versions.get(later))) {
            throw new InvariantViolation(
                    "P6", abandoned + " was given up, and wins against " + later, beganMillis);
        }
    }
}
