package dev.minidynamo.config;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as {@code 1500ms}, {@code 1m30s}, {@code 1.5h} and {@code PT1M30S}. */
public final class DurationParser {

    /** The description of valid durations, for error messages. */
    public static final String ACCEPTED = "a duration such as 1500ms, 1m30s or PT1M30S";

    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|us|µs|ns|h|m|s|d)");
    private static final Pattern WHOLE = Pattern.compile("(?:" + PART.pattern() + ")+|0");

    /** The length of each unit in nanoseconds, except microseconds, which have two spellings. */
    private static final Map<String, Double> NANOS_PER_UNIT =
            Map.of("d", 86_400e9, "h", 3_600e9, "m", 60e9, "s", 1e9, "ms", 1e6, "ns", 1.0);

    private DurationParser() {}

    /** Parses a duration; it must not be negative, and "0" needs no unit. */
    public static Duration parse(String text) {
        String trimmed = text.strip();
        try {
            Duration duration =
                    WHOLE.matcher(trimmed).matches() ? sum(trimmed) : Duration.parse(trimmed);
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            // The exception below reports the invalid text.
        }
        throw new IllegalArgumentException(ACCEPTED);
    }

    private static Duration sum(String text) {
        Duration total = Duration.ZERO;
        Matcher part = PART.matcher(text);
        while (part.find()) {
            double nanos =
                    Double.parseDouble(part.group(1))
                            * NANOS_PER_UNIT.getOrDefault(part.group(2), 1e3);
            if (nanos > Long.MAX_VALUE) {
                throw new ArithmeticException("more than 292 years");
            }
            total = total.plusNanos(Math.round(nanos));
        }
        return total;
    }
}
