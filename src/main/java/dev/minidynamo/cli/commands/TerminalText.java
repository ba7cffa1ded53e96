package dev.minidynamo.cli.commands;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes text from a server safe to print. A terminal interprets control characters as commands, so
 * a stored text could otherwise overwrite the screen or fill the clipboard.
 */
public final class TerminalText {

    /** The control characters that JSON allows in a string. */
    private static final Pattern CONTROL_IN_JSON = Pattern.compile("[\\x7F-\\x9F]");

    private static final Pattern BYTE = Pattern.compile("\\\\x([0-9a-f]{2})");

    private TerminalText() {}

    /** Returns one line, in which each control character is written like {@code \x1b}. */
    public static String escape(String text) {
        StringBuilder line = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                line.append("\\x%02x".formatted((int) c));
            } else {
                line.append(c);
            }
        }
        return line.toString();
    }

    /** Returns a key as it is, or with bytes such as {@code \x1b} if it is not printable text. */
    static String ofKey(byte[] key) {
        String text = new String(key, StandardCharsets.UTF_8);
        return text.chars().anyMatch(c -> Character.isISOControl(c) || c == 0xFFFD)
                ? Key.of(key).toString()
                : text;
    }

    /**
     * The inverse of {@link #ofKey}: returns the unprintable key that is printed as {@code shown},
     * or null if there is no such key.
     */
    static byte @Nullable [] unprintableKey(String shown) {
        String bytes =
                BYTE.matcher(shown)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        Character.toString(Integer.parseInt(found.group(1), 16))));
        byte[] key = bytes.getBytes(StandardCharsets.ISO_8859_1);
        return !bytes.equals(shown) && key.length <= Key.MAX_BYTES && ofKey(key).equals(shown)
                ? key
                : null;
    }

    /** Returns the same JSON document without control characters in its strings. */
    static String escapeJson(String json) {
        return CONTROL_IN_JSON
                .matcher(json)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                "\\u%04X".formatted((int) found.group().charAt(0))));
    }
}
