package dev.minidynamo.app.setup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;

import dev.minidynamo.api.ThreadLimit;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Passes each logged failure to {@link ThreadLimit}. Drops the failures that the limit on threads
 * has caused, because their stack traces would suggest a bug.
 */
final class ThreadLimitLogFilter extends TurboFilter {

    /** Adds the filter to the log, unless it is there already. */
    static void install() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logs
                && logs.getTurboFilterList().stream()
                        .noneMatch(ThreadLimitLogFilter.class::isInstance)) {
            logs.addTurboFilter(new ThreadLimitLogFilter());
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        // In a call such as LOG.warn("{}", x, failure), the failure is the last argument.
        Throwable cause =
                arguments != null
                                && arguments.length > 0
                                && arguments[arguments.length - 1] instanceof Throwable last
                        ? last
                        : failure;
        return ThreadLimit.noticeIn(cause) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
