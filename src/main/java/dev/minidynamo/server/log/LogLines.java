package dev.minidynamo.server.log;

import org.slf4j.event.Level;

import java.util.Locale;
import java.util.function.BiConsumer;

/** Formats lines, and passes them on to the log. */
final class LogLines {

    /** A line that comes this long after its cause says which time it covers. */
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

    /** Returns the last sentence of a late line, or an empty string if the line is in time. */
    static String delay(long millis) {
        return millis < LATE_MILLIS ? "" : " This line is " + duration(millis) + " late.";
    }
}
