package dev.minidynamo.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Registers meters that read one part of the node's latest {@link NodeStatusSample}. */
final class StatusMeterRegistrar<T> {

    private final MeterRegistry registry;
    private final NodeStatusSampler sampler;
    private final Tags tags;
    private final Function<NodeStatusSample, @Nullable T> part;

    /**
     * @param part returns the part of a sample, or null if the sample does not have it; all values
     *     are then 0
     */
    StatusMeterRegistrar(
            MeterRegistry registry,
            NodeStatusSampler sampler,
            Tags tags,
            Function<NodeStatusSample, @Nullable T> part) {
        this.registry = registry;
        this.sampler = sampler;
        this.tags = tags;
        this.part = part;
    }

    /** Returns an instance with the same tags that reads another part. */
    <P> StatusMeterRegistrar<P> forPart(Function<NodeStatusSample, @Nullable P> other) {
        return new StatusMeterRegistrar<>(registry, sampler, tags, other);
    }

    /** Registers a value that can rise and fall. */
    void gauge(MetricDefinition definition, ToDoubleFunction<T> value, String... moreTags) {
        Gauge.builder(definition.name(), sampler, reading(value))
                .baseUnit(definition.unit())
                .description(definition.description())
                .tags(tags.and(moreTags))
                .register(registry);
    }

    /** Registers a counter, which only grows while the node runs. */
    void counter(MetricDefinition definition, ToDoubleFunction<T> count, String... moreTags) {
        FunctionCounter.builder(definition.name(), sampler, reading(count))
                .baseUnit(definition.unit())
                .description(definition.description())
                .tags(tags.and(moreTags))
                .register(registry);
    }

    private ToDoubleFunction<NodeStatusSampler> reading(ToDoubleFunction<T> value) {
        return source -> {
            NodeStatusSample sample = source.latest();
            T read = sample == null ? null : part.apply(sample);
            return read != null ? value.applyAsDouble(read) : sample == null ? Double.NaN : 0;
        };
    }
}
