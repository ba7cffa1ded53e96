package dev.minidynamo.figures;

import dev.minidynamo.cli.bench.BenchResult;
import dev.minidynamo.cli.bench.ComparisonRatios;
import dev.minidynamo.system.support.RealCluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measures the same phases in several rounds, and compares each phase with the first phase of its
 * round.
 */
final class MeasurementRounds {

    private final RealCluster cluster;
    private final Map<String, List<BenchResult>> phases = new LinkedHashMap<>();

    MeasurementRounds(RealCluster cluster) {
        this.cluster = cluster;
    }

    /** Measures the next phase; every round has the same phases. */
    void measure(String phase, LoadPlan load) {
        LoadPlan.Measured measured = load.run(cluster);
        System.out.println("FIGURE " + phase + ": " + measured);
        phases.computeIfAbsent(phase, name -> new ArrayList<>()).add(measured.bench());
    }

    /**
     * Prints a line for each phase, with the medians of its results over all rounds, and the
     * medians of its ratios to the first phase of the same round.
     */
    void report() {
        List<BenchResult> first = phases.values().iterator().next();
        phases.forEach((phase, runs) -> {
            ComparisonRatios ratios = ComparisonRatios.of(runs, first);
            System.out.printf(
                    Locale.ROOT,
                    "FIGURE median of %d, %s: %.0f op/s, %.2f of the first; p99 %.1f ms, %.2f of"
                            + " the first; %d errors in all%n",
                    runs.size(),
                    phase,
                    median(runs, BenchResult::throughput),
                    ratios.throughput(),
                    median(runs, run -> run.all().p99() / 1e3),
                    ratios.p99(),
                    runs.stream().mapToLong(BenchResult::errorCount).sum());
        });
    }

    private static double median(List<BenchResult> runs, ToDoubleFunction<BenchResult> figure) {
        return ComparisonRatios.median(runs.stream().mapToDouble(figure).toArray());
    }
}
