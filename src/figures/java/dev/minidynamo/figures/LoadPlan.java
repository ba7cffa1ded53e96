package dev.minidynamo.figures;

import dev.minidynamo.cli.bench.BenchOptions;
import dev.minidynamo.cli.bench.BenchResult;
import dev.minidynamo.cli.bench.LoadRun;
import dev.minidynamo.cli.bench.YcsbWorkload;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What a cluster is loaded with; the generator is that of the {@code bench} command.
 *
 * @param seconds how long it is measured
 * @param rate requests a second, or 0 for a closed loop
 */
record LoadPlan(
        List<String> nodes,
        YcsbWorkload workload,
        int keys,
        int valueBytes,
        int connections,
        int warmUpSeconds,
        int seconds,
        double rate) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String SYNCS = "dynamo_log_forces_total";

    /**
     * A measurement.
     *
     * @param cpuMicros processor time of all nodes per operation
     * @param syncs the syncs of the log per operation, on the nodes that receive the requests
     */
    record Measured(BenchResult bench, double cpuMicros, double syncs) {

        long throughput() {
            return Math.round(bench.throughput());
        }

        @Override
        public String toString() {
            return "%d op/s, p50 %d us, p99 %d us, %d errors %s, %.0f us of the nodes' CPU and %.3f syncs an operation"
                    .formatted(
                            throughput(),
                            bench.all().p50(),
                            bench.all().p99(),
                            bench.errorCount(),
                            bench.errors(),
                            cpuMicros,
                            syncs);
        }
    }

    static LoadPlan of(RealCluster cluster, YcsbWorkload workload) {
        return new LoadPlan(cluster.ids(), workload, 100_000, 100, 64, 3, 8, 0);
    }

    /** Plans a cluster whose nodes run like those that an agent starts. */
    static ClusterPlan plan(int nodes) {
        return RealCluster.of(nodes).jvmFlags("-XX:TieredStopAtLevel=4", "-XX:-UsePerfData");
    }

    LoadPlan through(List<String> some) {
        return new LoadPlan(
                some, workload, keys, valueBytes, connections, warmUpSeconds, seconds, rate);
    }

    LoadPlan keys(int count) {
        return new LoadPlan(
                nodes, workload, count, valueBytes, connections, warmUpSeconds, seconds, rate);
    }

    LoadPlan valueBytes(int bytes) {
        return new LoadPlan(
                nodes, workload, keys, bytes, connections, warmUpSeconds, seconds, rate);
    }

    LoadPlan connections(int count) {
        return new LoadPlan(nodes, workload, keys, valueBytes, count, warmUpSeconds, seconds, rate);
    }

    LoadPlan seconds(int warmUp, int measured) {
        return new LoadPlan(nodes, workload, keys, valueBytes, connections, warmUp, measured, rate);
    }

    LoadPlan rate(double perSecond) {
        return new LoadPlan(
                nodes, workload, keys, valueBytes, connections, warmUpSeconds, seconds, perSecond);
    }

    /** Writes every key once. */
    void store(RealCluster cluster) {
        run(cluster, seconds(0, 1), true);
    }

    /** Puts the cluster under this load, and returns the measurement. */
    Measured run(RealCluster cluster) {
        return run(cluster, this, false);
    }

    private static Measured run(RealCluster cluster, LoadPlan load, boolean store) {
        BenchOptions options = new BenchOptions();
        options.workload = load.workload;
        options.keys = load.keys;
        options.valueBytes = load.valueBytes;
        options.connections = load.connections;
        options.warmUp = Duration.ofSeconds(load.warmUpSeconds);
        options.duration = Duration.ofSeconds(load.seconds);
        options.timeout = TIMEOUT;
        options.rate = load.rate;
        List<URI> targets = load.nodes.stream().map(node -> URI.create(cluster.url(node))).toList();
        try {
            Duration before = cpu(cluster);
            double syncsBefore = cluster.metric(SYNCS, load.nodes);
            BenchResult result = new LoadRun(options, targets, (text, done) -> {}).run(store);
            double share = load.seconds / (double) (load.seconds + load.warmUpSeconds);
            double micros = cpu(cluster).minus(before).toNanos() / 1e3 * share;
            double syncs = (cluster.metric(SYNCS, load.nodes) - syncsBefore) * share;
            double operations = Math.max(1, result.operations());
            return new Measured(result, micros / operations, syncs / operations);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Processor time of all nodes that run. */
    static Duration cpu(RealCluster cluster) {
        return cluster.ids().stream()
                .flatMap(node -> cluster.processOf(node).stream())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Resident memory of all nodes, in mebibytes. */
    static long residentMebibytes(RealCluster cluster) {
        return cluster.ids().stream()
                .flatMap(node -> cluster.processOf(node).stream())
                .mapToLong(process -> resident(process.pid()))
                .sum();
    }

    static long resident(long pid) {
        try {
            String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
            Matcher line = Pattern.compile("VmRSS:\\s+(\\d+) kB").matcher(status);
            return line.find() ? Long.parseLong(line.group(1)) / 1024 : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs writes and then reads, so that the just-in-time compiler has compiled their code before
     * the measurement.
     */
    static void warm(RealCluster cluster, int seconds) {
        IntStream.range(0, 2)
                .mapToObj(i -> of(cluster, i == 0 ? YcsbWorkload.W : YcsbWorkload.C))
                .forEach(load -> load.seconds(0, seconds).run(cluster));
    }
}
