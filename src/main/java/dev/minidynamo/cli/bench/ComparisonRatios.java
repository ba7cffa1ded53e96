package dev.minidynamo.cli.bench;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The results of Mini Dynamo divided by those of another system. Runs of the two systems alternate,
 * and each run is compared with the other system's run just before it, because the speed of a
 * machine drifts. The results are the medians of these ratios.
 */
public record ComparisonRatios(double throughput, double p50, double p99) {

    /** Computes the median ratios of alternating runs. */
    public static ComparisonRatios of(List<BenchResult> ours, List<BenchResult> peers) {
        return new ComparisonRatios(
                ratio(ours, peers, BenchResult::throughput),
                ratio(ours, peers, run -> run.all().p50()),
                ratio(ours, peers, run -> run.all().p99()));
    }

    private static double ratio(
            List<BenchResult> ours, List<BenchResult> peers, ToDoubleFunction<BenchResult> figure) {
        double[] ratios = new double[ours.size()];
        Arrays.setAll(
                ratios,
                i -> figure.applyAsDouble(ours.get(i)) / figure.applyAsDouble(peers.get(i)));
        return median(ratios);
    }

    /** Returns the median; for an even number of values, the mean of the middle two. */
    public static double median(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
