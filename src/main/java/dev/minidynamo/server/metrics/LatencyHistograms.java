package dev.minidynamo.server.metrics;

import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.coordinator.LatencyHistogram;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Unit;

import java.util.Locale;

/**
 * {@code dynamo_operation_latency_seconds}: the latencies that the coordinator has counted, as a
 * Prometheus histogram. Micrometer's histograms cannot take existing counts; they would have to
 * record every single operation.
 */
final class LatencyHistograms implements Collector {

    private static final String NAME = "dynamo_operation_latency_seconds";
    private static final double MICROS_PER_SECOND = 1e6;

    private final NodeStatusSampler sampler;

    LatencyHistograms(NodeStatusSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public HistogramSnapshot collect() {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder()
                        .name(NAME)
                        .unit(Unit.SECONDS)
                        .help("Latency of the operations coordinated by this node");
        NodeStatusSample sample = sampler.latest();
        if (sample != null) {
            for (ModeStatus mode : sample.status().coordinator().modes()) {
                String modeName = mode.mode().name().toLowerCase(Locale.ROOT);
                histogram.dataPoint(point("read", modeName, mode.readLatency()));
                histogram.dataPoint(point("write", modeName, mode.writeLatency()));
            }
        }
        return histogram.build();
    }

    private static HistogramSnapshot.HistogramDataPointSnapshot point(
            String operation, String mode, LatencyHistogram latency) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        for (int i = 0; i < latency.counts().size(); i++) {
            boolean last = i == LatencyHistogram.BOUNDS_MICROS.size();
            double bound =
                    last
                            ? Double.POSITIVE_INFINITY
                            : LatencyHistogram.BOUNDS_MICROS.get(i) / MICROS_PER_SECOND;
            buckets.bucket(bound, latency.counts().get(i));
        }
        return HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .labels(Labels.of("operation", operation, "mode", mode))
                .classicHistogramBuckets(buckets.build())
                .sum(latency.sumMicros() / MICROS_PER_SECOND)
                .build();
    }
}
