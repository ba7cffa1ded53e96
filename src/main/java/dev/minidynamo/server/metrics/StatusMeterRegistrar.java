package dev.minidynamo.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Registers meters that read one part of the node's latest {@link NodeStatusSample}.
 *
 * @param part returns the part of a sample, or null if the sample does not have it; all values are
 *     then 0
 */
record StatusMeterRegistrar<T>(
        MeterRegistry registry,
        NodeStatusSampler samples,
        Tags tags,
        Function<NodeStatusSample, @Nullable T> part) {

    /** Returns an instance with the same tags that reads another part. */
    <P> StatusMeterRegistrar<P> of(Function<NodeStatusSample, @Nullable P> other) {
        return new StatusMeterRegistrar<>(registry, samples, tags, other);
    }

    /** Registers a value that can rise and fall. */
    void gauge(MetricDefinition about, ToDoubleFunction<T> value, String... more) {
        Gauge.builder(about.name(), samples, reading(value))
                .baseUnit(about.unit())
                .description(about.description())
                .tags(tags.and(more))
                .register(registry);
    }

    /** Registers a counter, which only grows while the node runs. */
    void counter(MetricDefinition about, ToDoubleFunction<T> count, String... more) {
        FunctionCounter.builder(about.name(), samples, reading(count))
                .baseUnit(about.unit())
                .description(about.description())
                .tags(tags.and(more))
                .register(registry);
    }

    private ToDoubleFunction<NodeStatusSampler> reading(ToDoubleFunction<T> value) {
        return samples -> {
            NodeStatusSample sample = samples.latest();
            T read = sample == null ? null : part.apply(sample);
            return read != null ? value.applyAsDouble(read) : sample == null ? Double.NaN : 0;
        };
    }
}
