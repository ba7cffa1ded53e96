package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.logging.LogbackMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.util.List;

class LogEventCounterTest {

    @Test
    void theMetricIsTheSameAsThatOfMicrometer() {
        MeterRegistry ours = new SimpleMeterRegistry();
        MeterRegistry usual = new SimpleMeterRegistry();
        LogEventCounter events = new LogEventCounter();
        events.bindTo(ours);
        try (events;
                LogbackMetrics micrometer = new LogbackMetrics()) {
            micrometer.bindTo(usual);
            LoggerFactory.getLogger(getClass()).error("An error to count.");
            assertThat(describe(ours)).containsExactlyInAnyOrderElementsOf(describe(usual));
        }
        assertThat(ours.get("logback.events").tag("level", "error").functionCounter().count())
                .isPositive();
    }

    private static List<String> describe(MeterRegistry registry) {
        return registry.getMeters().stream()
                .map(Meter::getId)
                .map(id -> id + " " + id.getType() + " " + id.getBaseUnit() + id.getDescription())
                .toList();
    }
}
