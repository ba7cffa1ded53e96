package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.ByteSize;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ScenarioKeyNames;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Formats figures for display. Templates use this class as {@code words}. */
public final class DisplayFormat {

    public static final String NONE = "–";

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    /** Formats a moment with its time zone. Scripts convert it to the time zone of the browser. */
    public static String date(long millis) {
        return DATE.format(Instant.ofEpochMilli(millis));
    }

    /**
     * Formats a time of day in the time zone of this machine, such as 15:32:07. Scripts convert it
     * to the time zone of the browser.
     */
    public static String clock(long millis) {
        return CLOCK.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /** Like {@link #clock}, with milliseconds: 15:32:07.041. */
    public static String exactClock(long millis) {
        return clock(millis) + String.format(Locale.ROOT, ".%03d", millis % 1_000);
    }

    /** Formats a duration in one unit, rounded down: 12 s, 3 min, 2 h, 5 d. */
    public static String duration(long millis) {
        Duration time = Duration.ofMillis(Math.max(0, millis));
        if (time.toMinutes() == 0) {
            return time.toSeconds() + " s";
        }
        if (time.toHours() == 0) {
            return time.toMinutes() + " min";
        }
        return time.toDays() == 0 ? time.toHours() + " h" : time.toDays() + " d";
    }

    /** Formats the time since {@code thenMillis}, or returns a dash if that is 0: 12 s ago. */
    public static String ago(long thenMillis, long nowMillis) {
        return thenMillis <= 0 ? NONE : duration(nowMillis - thenMillis) + " ago";
    }

    /** Formats a number with its noun: 1 hint, 37 hints, 1,204 hints. */
    public static String count(long count, String noun) {
        return number(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Joins names to a list: n1, n2 and n3. */
    public static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Shortens a text in its middle to at most {@code max} characters. */
    public static String shortened(String text, int max) {
        if (text.codePointCount(0, text.length()) <= max) {
            return text;
        }
        int head = (max - 1) / 2;
        return text.substring(0, text.offsetByCodePoints(0, head))
                + "…"
                + text.substring(text.offsetByCodePoints(text.length(), head + 1 - max));
    }

    /** Formats a number with separators: 1,204. */
    public static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Formats a number of bytes: 812 B, 1.4 KiB, 3.0 MiB. */
    public static String bytes(long bytes) {
        return ByteSize.format(bytes);
    }

    /** Formats a duration in microseconds: 0.8 ms, 12 ms, 1.2 s. */
    public static String micros(long micros) {
        if (micros < 10_000) {
            return String.format(Locale.ROOT, "%.1f ms", micros / 1000.0);
        }
        return micros < 1_000_000
                ? micros / 1000 + " ms"
                : String.format(Locale.ROOT, "%.1f s", micros / 1e6);
    }

    /** Formats a difference of times with its sign: +3 ms, −12 ms, 0 ms. */
    public static String signedMillis(long millis) {
        String sign = millis > 0 ? "+" : millis < 0 ? "−" : "";
        return sign + Math.abs(millis) + " ms";
    }

    /** Formats a share between 0 and 1: 33.4 %. */
    public static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", share * 100);
    }

    /**
     * Returns the name of a key on the pages. The key of a scenario loses the prefix of its run.
     */
    public static String keyName(EncodedKey key) {
        return ScenarioKeyNames.withoutRun(key.visible());
    }
}
