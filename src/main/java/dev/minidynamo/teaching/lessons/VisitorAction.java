package dev.minidynamo.teaching.lessons;

import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/**
 * An action that a visitor of the lessons adds at a certain time of a simulated run. In URLs, it
 * looks like {@code 44.25ms:kill:n3}, {@code 44ms:cut:n1:n2}, {@code 44ms:lose:n1:n2:1} or {@code
 * 50ms:put:n1:lunch:soup:strict}.
 *
 * @param micros the time since the beginning of the recording
 * @param words the verb and its arguments
 */
public record VisitorAction(String text, long micros, List<String> words) {

    /**
     * The maximum number of actions in a run. All actions are part of the URL, and servers limit
     * the length of a URL.
     */
    private static final int MAX_PER_RUN = 60;

    /** The latest time that an action can have. It bounds the work that one URL can cause. */
    private static final long LATEST_MICROS = 300_000_000;

    /**
     * The maximum length of each part of an action, such as a value. Values are drawn inside the
     * picture, where there is little room.
     */
    private static final int MAX_WORD_LENGTH = 12;

    private static final String UNIT = "ms";

    /** Parses the actions in a URL, which are separated by commas. */
    public static List<VisitorAction> all(List<String> texts) {
        List<VisitorAction> actions =
                split(String.join(",", texts), ",").stream().map(VisitorAction::of).toList();
        if (actions.size() > MAX_PER_RUN) {
            throw new IllegalArgumentException(
                    "A run can have at most " + MAX_PER_RUN + " changes.");
        }
        return actions;
    }

    /** Splits a text at each character that occurs in {@code separator}, and omits empty parts. */
    public static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>();
        StringTokenizer tokens = new StringTokenizer(text, separator);
        while (tokens.hasMoreTokens()) {
            parts.add(tokens.nextToken());
        }
        return parts;
    }

    private static VisitorAction of(String text) {
        List<String> words = split(text, ":");
        boolean clean = text.chars().allMatch(c -> c >= ' ' && !Character.isSurrogate((char) c));
        if (!clean || words.stream().anyMatch(word -> word.length() > MAX_WORD_LENGTH)) {
            throw invalid(text, "each part can have at most " + MAX_WORD_LENGTH + " characters");
        } else if (words.size() < 2 || !words.getFirst().endsWith(UNIT)) {
            throw invalid(text, "it must begin with a time and a verb, such as 44ms:kill:n3");
        }
        return new VisitorAction(
                text, micros(text, words.getFirst()), words.subList(1, words.size()));
    }

    private static long micros(String text, String time) {
        String millis = time.substring(0, time.length() - UNIT.length());
        int point = millis.indexOf('.');
        String whole = point < 0 ? millis : millis.substring(0, point);
        String part = ((point < 0 ? "" : millis.substring(point + 1)) + "000").substring(0, 3);
        String digits = whole + part;
        boolean isNumber =
                digits.length() <= 9 && digits.chars().allMatch(c -> c >= '0' && c <= '9');
        if (whole.isEmpty() || !isNumber || Long.parseLong(digits) > LATEST_MICROS) {
            throw invalid(text, "its time must be 0ms to " + LATEST_MICROS / 1_000 + UNIT);
        }
        return Long.parseLong(digits);
    }

    /**
     * Returns the verb if {@code place} is 0, or else the argument with this number. Throws an
     * exception if there is none.
     */
    String word(int place) {
        if (place >= words.size()) {
            throw invalid("its end is missing");
        }
        return words.get(place);
    }

    /** Returns the argument at this place, which must be a number from 1 to 999. */
    int number(int place) {
        String digits = word(place);
        if (digits.length() > 3
                || !digits.chars().allMatch(c -> c >= '0' && c <= '9')
                || Integer.parseInt(digits) == 0) {
            throw invalid("“" + digits + "” must be a number from 1 to 999");
        }
        return Integer.parseInt(digits);
    }

    IllegalArgumentException invalid(String why) {
        return invalid(text, why);
    }

    private static IllegalArgumentException invalid(String text, String why) {
        return new IllegalArgumentException("“" + text + "” is not a valid change: " + why + ".");
    }
}
