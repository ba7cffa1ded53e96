package dev.minidynamo.app.setup;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

import dev.minidynamo.api.ThreadLimit;

/**
 * Passes each logged failure to {@link ThreadLimit}. Drops the failures that the limit on threads
 * has caused, because their stack traces would suggest a bug.
 */
final class ThreadLimitLogFilter extends Filter<ILoggingEvent> {

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return event.getThrowableProxy() instanceof ThrowableProxy failure
                        && ThreadLimit.noticeIn(failure.getThrowable())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
