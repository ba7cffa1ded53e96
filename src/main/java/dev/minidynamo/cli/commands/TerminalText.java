package dev.minidynamo.cli.commands;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes text from a server safe to print. A terminal takes control characters for commands, with
 * which a stored text could overwrite the screen or fill the clipboard.
 */
public final class TerminalText {

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    /** The control characters that JSON allows in a string. */
    private static final Pattern CONTROL_IN_JSON = Pattern.compile("[\\x7F-\\x9F]");

    private TerminalText() {}

    /** Returns one line, in which each control character is written like {@code \x1b}. */
    public static String escape(String text) {
        return replace(CONTROL, text, "\\x%02x");
    }

    /** Returns the same JSON document without control characters in its strings. */
    static String escapeJson(String json) {
        return replace(CONTROL_IN_JSON, json, "\\u%04X");
    }

    private static String replace(Pattern characters, String text, String format) {
        return characters
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(format.formatted((int) found.group().charAt(0))));
    }
}
