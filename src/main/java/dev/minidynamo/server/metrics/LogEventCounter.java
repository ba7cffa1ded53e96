package dev.minidynamo.server.metrics;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * The metric {@code logback.events}. Micrometer counts these with a filter, which would run each
 * time that Jetty asks whether debug messages are on: dozens of times for each request.
 */
@Component
final class LogEventCounter extends AppenderBase<ILoggingEvent>
        implements MeterBinder, AutoCloseable {

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Map<Level, LongAdder> counts = new LinkedHashMap<>();

    /** Begins to count at once, although the registry of meters is created later. */
    LogEventCounter() {
        List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE)
                .forEach(level -> counts.put(level, new LongAdder()));
        start();
        root.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        Objects.requireNonNull(counts.get(event.getLevel())).increment();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        counts.forEach((level, count) ->
                FunctionCounter.builder("logback.events", count, LongAdder::sum)
                        .tag("level", level.toString().toLowerCase(Locale.ROOT))
                        .description(
                                "Number of log events that were enabled by the effective log level")
                        .baseUnit("events")
                        .register(registry));
    }

    @Override
    public void close() {
        root.detachAppender(this);
    }
}
