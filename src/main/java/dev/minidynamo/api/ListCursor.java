package dev.minidynamo.api;

import dev.minidynamo.store.model.Key;

import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;

/** The cursor of a list of keys: the last key of a page, in URL-safe Base64. */
public final class ListCursor {

    /**
     * The texts that programming languages print for a null value, and that a client may send by
     * mistake if it has no cursor. These words are also valid Base64.
     */
    private static final Set<String> NULL_WORDS = Set.of("null", "NULL", "None", "nil");

    /**
     * Is appended to a real cursor that happens to equal one of the {@link #NULL_WORDS}. The mark
     * is unambiguous, because Base64 without padding never has five characters.
     */
    private static final String MARK = "_";

    /**
     * The beginning of the cursor of a reverse list. The number of letters "r" is chosen so that
     * the length of the whole cursor is 4n + 1. No text in Base64 has such a length, so the cursor
     * cannot be mistaken for that of a forward list.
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
     * Whether the text is one of the {@link #NULL_WORDS}, and not a real cursor. Nodes of earlier
     * versions do not append the {@link #MARK}. So the word counts as a real cursor if the list's
     * prefix is not ASCII, and the word decodes to a key with this prefix.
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
