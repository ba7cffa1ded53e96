package dev.minidynamo.api;

import dev.minidynamo.store.model.Key;

import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;

/** The cursor of a list of keys: the last key of a page, in URL-safe Base64. */
public final class ListCursor {

    /** What programming languages make of a missing cursor. These words are valid Base64 too. */
    private static final Set<String> NULL_WORDS = Set.of("null", "NULL", "None", "nil");

    /** Follows a real cursor that equals such a word. No other cursor has five characters. */
    private static final String MARK = "_";

    /**
     * Begins the cursor of a reverse list, with so many "r" that its length is 4n + 1. No text in
     * Base64 has such a length.
     */
    private static final Pattern REVERSE = Pattern.compile("r{1,4}-");

    private ListCursor() {}

    public static String encode(byte[] key, boolean reverse) {
        String text = encode(key);
        return reverse ? "r".repeat(4 - text.length() % 4) + "-" + text : text;
    }

    public static String encode(byte[] key) {
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(key);
        return NULL_WORDS.contains(text) ? text + MARK : text;
    }

    /** Returns the key; throws an {@link IllegalArgumentException} if the text is no cursor. */
    public static Key decode(String cursor) {
        String text = isReverse(cursor) ? cursor.substring(cursor.indexOf('-') + 1) : cursor;
        boolean marked = text.length() == 5 && text.endsWith(MARK);
        return Key.of(Base64.getUrlDecoder().decode(marked ? text.substring(0, 4) : text));
    }

    public static boolean isReverse(String cursor) {
        return cursor.length() % 4 == 1 && REVERSE.matcher(cursor).lookingAt();
    }

    /**
     * Whether a client has sent its word for a missing cursor. Nodes of earlier versions add no
     * mark, so the word is a cursor if it continues a prefix that is not ASCII.
     */
    public static boolean isNullWord(String text, byte[] prefix) {
        if (!NULL_WORDS.contains(text)) {
            return false;
        }
        boolean ascii = true;
        for (byte one : prefix) {
            ascii &= one >= 0;
        }
        return ascii || !Arrays.equals(prefix, Arrays.copyOf(decode(text).bytes(), prefix.length));
    }
}
