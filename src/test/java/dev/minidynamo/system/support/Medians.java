package dev.minidynamo.system.support;

import dev.minidynamo.cli.bench.ComparisonRatios;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the figures of repeated runs, and prints their medians for docs/benchmarks.md. */
public final class Medians {

    private final Map<String, List<Double>> runs = new LinkedHashMap<>();

    public void add(String figure, double value) {
        runs.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
    }

    public void print() {
        runs.forEach((figure, values) ->
                System.out.printf(
                        Locale.ROOT,
                        "MEDIAN of %d, %s: %.3f (%.3f to %.3f)%n",
                        values.size(),
                        figure,
                        ComparisonRatios.median(
                                values.stream().mapToDouble(Double::doubleValue).toArray()),
                        Collections.min(values),
                        Collections.max(values)));
    }
}
