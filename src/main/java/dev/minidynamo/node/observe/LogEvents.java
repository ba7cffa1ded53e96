package dev.minidynamo.node.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Locale;

/**
 * The metric {@code logback.events}. Micrometer counts these with a filter, which would run each
 * time that Jetty asks whether debug messages are on: dozens of times for each request.
 */
final class LogEvents extends AppenderBase<ILoggingEvent> {

    private final MeterRegistry registry;

    private LogEvents(MeterRegistry registry) {
        this.registry = registry;
    }

    static void register(MeterRegistry registry) {
        LogEvents events = new LogEvents(registry);
        List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE)
                .forEach(events::counter);
        events.start();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(events);
    }

    @Override
    protected void append(ILoggingEvent event) {
        counter(event.getLevel()).increment();
    }

    private Counter counter(Level level) {
        return Counter.builder("logback.events")
                .tag("level", level.toString().toLowerCase(Locale.ROOT))
                .description("Number of log events that were enabled by the effective log level")
                .baseUnit("events")
                .register(registry);
    }
}
