package dev.minidynamo.client;

import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;

/**
 * Hides the header {@code Authorization} in what Java's HTTP client logs with {@code
 * -Djdk.httpclient.HttpClient.log=headers}.
 */
final class HttpClientLogFilter implements Filter {

    /** Keeps the logger alive. Java discards a logger, with its filter, if nothing refers to it. */
    private static final Logger LOGGER = Logger.getLogger("jdk.httpclient.HttpClient");

    private static final Pattern CREDENTIALS = Pattern.compile("(?i)(authorization:).*");

    private HttpClientLogFilter() {}

    static void install() {
        LOGGER.setFilter(new HttpClientLogFilter());
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        String text = new SimpleFormatter().formatMessage(record);
        record.setMessage(CREDENTIALS.matcher(String.valueOf(text)).replaceAll("$1 ******"));
        record.setParameters(null);
        return true;
    }
}
