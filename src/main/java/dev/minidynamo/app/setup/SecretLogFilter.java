package dev.minidynamo.app.setup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps the secrets and the API token out of the log, whatever its levels are. Only the debug and
 * trace messages of libraries can contain them.
 *
 * <p>HTTP libraries print parts of their buffers, also in hexadecimal, in which no search would
 * find a secret. So all their debug messages are dropped.
 */
final class SecretLogFilter extends Filter<ILoggingEvent> {
    private static final List<String> HTTP_LIBRARIES =
            List.of("org.eclipse.jetty.", "jdk.internal.httpclient.", "jdk.httpclient.");

    /**
     * Matches a header for Basic authentication. A browser sends the secret in this header in
     * Base64, so a search for the secret itself would not find it.
     */
    private static final Pattern PASSWORD = Pattern.compile("(?i)authorization\\W+basic");

    private final List<String> secrets;

    SecretLogFilter(List<String> secrets) {
        this.secrets = secrets;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean debug = !event.getLevel().isGreaterOrEqual(Level.INFO);
        return debug && mayShowSecret(event) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private boolean mayShowSecret(ILoggingEvent event) {
        if (HTTP_LIBRARIES.stream().anyMatch(event.getLoggerName()::startsWith)) {
            return true;
        }
        IThrowableProxy failure = event.getThrowableProxy();
        String text =
                event.getFormattedMessage()
                        + (failure == null ? "" : ThrowableProxyUtil.asString(failure));
        return secrets.stream().anyMatch(text::contains) || PASSWORD.matcher(text).find();
    }
}
