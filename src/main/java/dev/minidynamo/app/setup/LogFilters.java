package dev.minidynamo.app.setup;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;

import dev.minidynamo.config.Settings;

import org.slf4j.LoggerFactory;

/**
 * Installs the filters of a server's log. They belong to the appenders, which see only the messages
 * of enabled levels. A turbo filter would run at each {@code isDebugEnabled()}, which Jetty calls
 * many times for every request.
 */
final class LogFilters {

    private LogFilters() {}

    static void install(Settings settings) {
        addToAppenders(new ThreadLimitLogFilter());
        if (!settings.confidential().isEmpty()) {
            addToAppenders(new SecretLogFilter(settings.confidential()));
        }
    }

    private static void addToAppenders(Filter<ILoggingEvent> filter) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logs) {
            filter.start();
            for (Logger logger : logs.getLoggerList()) {
                logger.iteratorForAppenders()
                        .forEachRemaining(appender -> appender.addFilter(filter));
            }
        }
    }
}
