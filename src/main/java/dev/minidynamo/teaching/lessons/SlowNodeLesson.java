package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A lesson that shows how one slow node affects the slowest requests (Dynamo §2.2). */
final class SlowNodeLesson {

    /**
     * The smallest number of reads that has a 99.9th percentile, by which the paper judges latency.
     */
    private static final int READS = 1_000;

    /**
     * The replica is slow in one of this many reads. That is too rare to change the median, but
     * frequent enough to change the 99.9th percentile.
     */
    private static final int ONE_IN = 100;

    /**
     * The delay of a slow answer. It is many times the latency of a usual read, but far below the
     * timeout.
     */
    private static final long SLOW_MILLIS = 40;

    /**
     * The time from the start of one read to the start of the next, not counting the delay of a
     * slow answer.
     */
    private static final long SHORT_PAUSE_MILLIS = 3;

    /** The time before the first read. It keeps the start of the cluster out of the measurement. */
    private static final long WARM_UP_MILLIS = 6_000;

    /** The timeout of a read. It is so long that no slow read fails. */
    private static final long TIMEOUT_MILLIS = 2_000;

    private SlowNodeLesson() {}

    static Lesson lesson() {
        return Lesson.of(
                        "slow-node",
                        "2.2 and 4.5",
                        LessonSetup.of(3).with(Map.of("r", 3)),
                        SlowNodeLesson::script)
                .about(
                        "One node is slow",
                        "Why a read does not wait for all replicas, and what an average hides.")
                .live("/?scenario=gray-failure#scenario-gray-failure")
                .knobs("r");
    }

    private static void script(LessonScript script) {
        script.step(
                "{owners} store “lunch”. {3} is sometimes busy: one request in "
                        + ONE_IN
                        + " waits "
                        + SLOW_MILLIS
                        + " ms for it.");
        script.put(1, "soup");
        script.step(
                "{3} is busy now, and a client reads through {1}. {1} returns the value as soon as"
                        + " R = {r} replicas have answered, itself included.");
        script.slow(3, 1, SLOW_MILLIS);
        script.get(1);
        script.step("The slow answer has arrived too. With R = 3, the client had to wait for it.");
        script.settle();
        script.step(
                "The simulator makes 1,000 such reads with R = 3. Half of them take at most "
                        + millis(readOften(3)[READS / 2])
                        + ". The average is "
                        + millis(Arrays.stream(readOften(3)).sum() / READS)
                        + ".");
        script.step(
                "But the slowest of them take "
                        + millis(slowest(3))
                        + ". Amazon therefore looks at the 99.9th percentile: only one request in"
                        + " 1,000 takes longer.");
        script.step(
                "With R = 2, a read does not wait for the slowest replica, and the slowest reads"
                        + " take "
                        + millis(slowest(2))
                        + ". Try it with the slider.");
        script.askVisitor(
                "What changes if two of three answers are enough for a read?",
                "Nothing: the slowest reads take as long",
                "No read waits for the slow node");
        script.solution("No read waits for the slow node");
    }

    private static String millis(long nanos) {
        return Math.round(nanos / 100_000.0) / 10.0 + " ms";
    }

    /** Returns the 99.9th percentile of the latency of reads, in nanoseconds. */
    static long slowest(int r) {
        return readOften(r)[READS - 2];
    }

    /**
     * Simulates many reads. During one in {@link #ONE_IN} of them, one replica is slow to answer.
     * Returns their latencies in nanoseconds, the shortest first.
     */
    private static long[] readOften(int r) {
        SimulationPlan plan = new SimulationPlan(1, LessonSetup.of(3).spec(), List.of());
        SimCluster cluster = new SimCluster(plan, SimNodeFactory.PRODUCTION);
        cluster.nodes.forEach(SimNode::boot);
        cluster.loop.runFor(WARM_UP_MILLIS);
        QuorumCoordinator first =
                Objects.requireNonNull(cluster.nodes.getFirst().node()).coordinator();
        OperationOptions options = OperationOptions.of(r, QuorumMode.SLOPPY, TIMEOUT_MILLIS);
        long[] nanos = new long[READS];
        for (int i = 0; i < READS; i++) {
            int read = i;
            long start = cluster.loop.nowNanos();
            long slow = i % ONE_IN == 0 ? SLOW_MILLIS : 0;
            cluster.network.links().slow(2, 0, slow);
            first.get(
                    Key.utf8(LessonScript.KEY),
                    options,
                    _ -> nanos[read] = cluster.loop.nowNanos() - start);
            cluster.loop.runFor(slow + SHORT_PAUSE_MILLIS);
        }
        Arrays.sort(nanos);
        return nanos;
    }
}
