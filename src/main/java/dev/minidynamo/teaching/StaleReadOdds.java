package dev.minidynamo.teaching;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.lessons.LessonScript;
import dev.minidynamo.teaching.lessons.LessonSetup;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The number of stale reads for each of several delays between a write and a read. The reads are
 * counted in a simulated cluster, in which one client writes and another one reads, again and
 * again.
 */
public record StaleReadOdds(List<Moment> moments) {

    /**
     * The number of delays between write and read that are measured. They are enough to show the
     * shape of the curve.
     */
    private static final int MOMENTS = 16;

    /**
     * The number of reads for each moment. It is small, because the visitor waits for the result.
     */
    private static final int RUNS = 15;

    /**
     * The time before the first write, in which the nodes start and exchange their first
     * heartbeats.
     */
    private static final long WARM_UP_MILLIS = 1_000;

    /**
     * The timeout of a request. It is long, because the experiment counts stale answers and no
     * request should fail.
     */
    private static final long TIMEOUT_MILLIS = 2_000;

    /**
     * The reads that began {@code micros} microseconds after the acknowledgement of a write.
     *
     * @param old how many of them returned an old value
     * @param expected how many stale reads the formula of PBS predicts. It assumes that a read asks
     *     R random copies of the N, all at this moment (Bailis and others, "Probabilistically
     *     Bounded Staleness for Practical Partial Quorums", VLDB 2012, §3)
     */
    public record Moment(long micros, int reads, int old, double expected) {}

    /**
     * Counts the stale reads in one part of the experiment, which has its own cluster. The page
     * requests the parts one after the other, so that it can show a result after each of them.
     *
     * @param query the parameters: nodes, n, r and w; millis, the latency of the slowest message;
     *     and part, the number of the part
     * @throws IllegalArgumentException if a parameter is invalid
     */
    public static StaleReadOdds of(Map<String, List<String>> query) {
        int nodes = number(query, "nodes", LessonSetup.MAX_NODES);
        int n = number(query, "n", nodes);
        long micros = 1_000L * number(query, "millis", 100);
        Map<String, Integer> settings = new HashMap<>(Map.of("n", n));
        List.of("r", "w").forEach(setting -> settings.put(setting, number(query, setting, n)));
        SimNetwork.Rates network = new SimNetwork.Rates(0, 0, 0, 100, micros);
        SimClusterSpec spec = LessonSetup.of(nodes).with(settings).spec(network);
        Pair pair = new Pair(spec, number(query, "part", 1_000));
        List<Moment> moments = new ArrayList<>();
        for (int i = 0; i < MOMENTS; i++) {
            moments.add(pair.at(i * micros / (MOMENTS - 1)));
        }
        return new StaleReadOdds(moments);
    }

    private static int number(Map<String, List<String>> query, String name, int max) {
        String value = String.join("", query.getOrDefault(name, List.of()));
        return LessonSetup.requireInRange(name, SimulationRecordingFactory.count(name, value), max);
    }

    /** A client that writes and a client that reads, each through random nodes of their cluster. */
    private static final class Pair {

        private final SimCluster cluster;
        private final SimRandom random;
        private final Key key = Key.utf8(LessonScript.KEY);
        private @Nullable WriteOutcome written;
        private @Nullable ReadOutcome read;

        Pair(SimClusterSpec spec, int seed) {
            cluster =
                    new SimCluster(
                            new SimulationPlan(seed, spec, List.of()), SimNodeFactory.PRODUCTION);
            random = new SimRandom(seed);
            cluster.nodes.forEach(SimNode::boot);
            cluster.loop.runFor(WARM_UP_MILLIS);
        }

        Moment at(long micros) {
            int old = 0;
            double expected = 0;
            for (int i = 0; i < RUNS; i++) {
                Version newest = write();
                run(micros);
                expected += chanceToMiss(newest);
                old += isStale(newest) ? 1 : 0;
                run(4 * cluster.spec.rates().maxMicros()); // so that all copies are the same again
            }
            return new Moment(micros, RUNS, old, expected);
        }

        private Version write() {
            written = null;
            ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
            randomNode().put(key, value, options(cluster.spec.w()), outcome -> written = outcome);
            cluster.loop.runUntil(() -> written != null, TIMEOUT_MILLIS);
            return ((WriteOutcome.Written) Objects.requireNonNull(written)).version();
        }

        private boolean isStale(Version newest) {
            read = null;
            randomNode().get(key, options(cluster.spec.r()), outcome -> read = outcome);
            cluster.loop.runUntil(() -> read != null, TIMEOUT_MILLIS);
            return !(read instanceof ReadOutcome.Value found)
                    || newest.isNewerThan(found.cell().version());
        }

        private QuorumCoordinator randomNode() {
            SimNode node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
            return Objects.requireNonNull(node.node()).coordinator();
        }

        private static OperationOptions options(int quorum) {
            return OperationOptions.of(quorum, QuorumMode.SLOPPY, TIMEOUT_MILLIS);
        }

        private void run(long micros) {
            long end = cluster.loop.nowNanos() + micros * 1_000;
            while (cluster.loop.runNextUntil(end)) {}
        }

        /** Returns the probability that none of R randomly chosen copies has the write. */
        private double chanceToMiss(Version newest) {
            List<SimNode> owners = cluster.owners(0, key);
            long without = owners.stream().filter(owner -> !holds(owner, newest)).count();
            double chance = 1;
            for (int i = 0; i < cluster.spec.r(); i++) {
                chance *= (double) Math.max(0, without - i) / (cluster.spec.n() - i);
            }
            return chance;
        }

        private boolean holds(SimNode owner, Version version) {
            IndexEntry held = Objects.requireNonNull(owner.node()).store().entry(key);
            return held != null && held.version().equals(version);
        }
    }
}
