package dev.minidynamo.server.log;

import org.slf4j.event.Level;

import java.util.Locale;
import java.util.function.BiConsumer;

/** Formats lines, and passes them on to the log. */
final class LogLines {

    /**
     * A line that is logged at least this long after its event says how late it is, or which period
     * it covers.
     */
    static final long LATE_MILLIS = 4_000;

    private final BiConsumer<Level, String> log;

    LogLines(BiConsumer<Level, String> log) {
        this.log = log;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    void write(Level level, String format, Object... arguments) {
        log.accept(level, String.format(Locale.ROOT, format, arguments));
    }

    static String duration(long millis) {
        long seconds = Math.max(1, Math.round(millis / 1000.0));
        long minutes = seconds / 60;
        if (minutes < 2) {
            return seconds + " s";
        }
        return minutes < 60 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    /**
     * Returns the sentence "This line is … late.", which is appended to a line that was delayed by
     * {@code millis}. Returns an empty string if the delay is short.
     */
    static String delay(long millis) {
        return millis < LATE_MILLIS ? "" : " This line is " + duration(millis) + " late.";
    }
}
