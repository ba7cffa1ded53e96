package dev.minidynamo.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Registers meters that read one part of the node's latest {@link Sample}.
 *
 * @param part returns the part of a sample, or null if the sample does not have it; all values are
 *     then 0
 */
record Meters<T>(
        MeterRegistry registry, Samples samples, Tags tags, Function<Sample, @Nullable T> part) {

    /** Returns an instance with the same tags that reads another part. */
    <P> Meters<P> of(Function<Sample, @Nullable P> other) {
        return new Meters<>(registry, samples, tags, other);
    }

    /** Registers a value that can rise and fall. */
    void gauge(Metric about, ToDoubleFunction<T> value, String... more) {
        Gauge.builder(about.name(), samples, reading(value))
                .baseUnit(about.unit())
                .description(about.description())
                .tags(tags.and(more))
                .register(registry);
    }

    /** Registers a counter, which only grows while the node runs. */
    void counter(Metric about, ToDoubleFunction<T> count, String... more) {
        FunctionCounter.builder(about.name(), samples, reading(count))
                .baseUnit(about.unit())
                .description(about.description())
                .tags(tags.and(more))
                .register(registry);
    }

    private ToDoubleFunction<Samples> reading(ToDoubleFunction<T> value) {
        return samples -> {
            Sample sample = samples.latest();
            T read = sample == null ? null : part.apply(sample);
            return read != null ? value.applyAsDouble(read) : sample == null ? Double.NaN : 0;
        };
    }
}
