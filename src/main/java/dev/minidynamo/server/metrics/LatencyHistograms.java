package dev.minidynamo.server.metrics;

import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.coordinator.LatencyHistogram;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.Unit;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * {@code dynamo_operation_latency_seconds}: the latencies that the coordinator has counted, as a
 * Prometheus histogram. Micrometer's histograms cannot take existing counts; they would have to
 * record every single operation.
 */
final class LatencyHistograms implements Collector {

    private static final String NAME = "dynamo_operation_latency_seconds";
    private static final double MICROS_PER_SECOND = 1e6;

    private final NodeStatusSampler sampler;
    private final Labels commonLabels;

    private LatencyHistograms(NodeStatusSampler sampler, Labels commonLabels) {
        this.sampler = sampler;
        this.commonLabels = commonLabels;
    }

    /**
     * Registers the histogram with the tags that Micrometer's filters add. Does nothing if one of
     * the filters denies the metric.
     */
    static void register(
            PrometheusRegistry registry, NodeStatusSampler sampler, List<MeterFilter> filters) {
        Meter.Id id =
                new Meter.Id(
                        "dynamo.operation.latency", Tags.empty(), null, null, Meter.Type.TIMER);
        for (MeterFilter filter : filters) {
            id = filter.map(id);
        }
        for (MeterFilter filter : filters) {
            if (filter.accept(id) == MeterFilterReply.DENY) {
                return;
            }
        }
        Labels.Builder labels = Labels.builder();
        id.getConventionTags(new PrometheusNamingConvention()).stream()
                .filter(tag -> !Set.of("operation", "mode").contains(tag.getKey()))
                .forEach(tag -> labels.label(tag.getKey(), tag.getValue()));
        registry.register(new LatencyHistograms(sampler, labels.build()));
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

    private HistogramSnapshot.HistogramDataPointSnapshot point(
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
                .labels(commonLabels.add("operation", operation).add("mode", mode))
                .classicHistogramBuckets(buckets.build())
                .sum(latency.sumMicros() / MICROS_PER_SECOND)
                .build();
    }
}
