package dev.minidynamo.cli.bench;

import org.HdrHistogram.Histogram;

import java.util.Map;
import java.util.TreeMap;

/**
 * The result of one run.
 *
 * @param missing the number of reads of keys that did not exist
 * @param corrected whether latency was measured from the scheduled time (open loop)
 * @param stillRising whether a closed loop was clearly faster in its second half than in its first
 */
public record BenchResult(
        double seconds,
        long operations,
        long missing,
        Map<String, Long> errors,
        Latency all,
        Latency reads,
        Latency writes,
        boolean corrected,
        boolean stillRising) {
    /**
     * The factor by which the second half of a run must be faster than the first to count as a
     * rise. With warm nodes, the halves differ by less.
     */
    private static final double MIN_RISE = 1.1;

    /**
     * The shortest run for which a rise in throughput is reported. In a shorter run, a single pause
     * of the garbage collector would look like a rise.
     */
    private static final double MIN_SECONDS_FOR_RISE = 2;

    /**
     * Latencies in microseconds.
     *
     * @param p99Expected the 99th percentile as it would be if requests had come at a steady rate,
     *     by HdrHistogram's correction for coordinated omission; equal to p99 in an open loop
     */
    public record Latency(
            long count,
            double mean,
            long p50,
            long p95,
            long p99,
            long p999,
            long max,
            long p99Expected) {

        static Latency of(Histogram histogram, long expectedMicros) {
            Histogram steady = histogram.copyCorrectedForCoordinatedOmission(expectedMicros);
            return new Latency(
                    histogram.getTotalCount(),
                    histogram.getMean(),
                    histogram.getValueAtPercentile(50),
                    histogram.getValueAtPercentile(95),
                    histogram.getValueAtPercentile(99),
                    histogram.getValueAtPercentile(99.9),
                    histogram.getMaxValue(),
                    steady.getValueAtPercentile(99));
        }
    }

    /**
     * @param rise the rate in the second half of the run, divided by that in the first
     */
    static BenchResult of(LoadRun run, Map<String, Long> errors, double seconds, double rise) {
        Histogram all = run.reads.copy();
        all.add(run.writes);
        boolean open = run.options.rate > 0;
        long expected =
                open || all.getTotalCount() == 0
                        ? 0
                        : (long) (seconds * 1e6 * run.options.connections / all.getTotalCount());
        return new BenchResult(
                seconds,
                all.getTotalCount(),
                run.missing.sum(),
                new TreeMap<>(errors),
                Latency.of(all, expected),
                Latency.of(run.reads, expected),
                Latency.of(run.writes, expected),
                open,
                !open && seconds >= MIN_SECONDS_FOR_RISE && rise > MIN_RISE);
    }

    public double throughput() {
        return operations / seconds;
    }

    public long errorCount() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }
}
