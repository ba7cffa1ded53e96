package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Predicate;

/**
 * Asks for one page of what is below a prefix: first its folders, then its other keys. A folder is
 * the beginning of a key up to the first slash or colon after the prefix. All texts have one
 * character for each byte, so that their order is that of the keys.
 *
 * @param pattern what the whole key must match, where {@code *} stands for any bytes. If it is not
 *     empty, the page has only keys.
 * @param after the name of the last row of the page before; empty for the first page
 */
public record KeyFolderQuery(String prefix, String pattern, String after, int limit) {

    public static final int MAX_LIMIT = 200;

    public KeyFolderQuery {
        prefix = checked(prefix);
        pattern = checked(pattern);
        after = checked(after);
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be from 1 to " + MAX_LIMIT);
        }
    }

    private static String checked(@Nullable String given) {
        String text = Objects.requireNonNullElse(given, "");
        if (text.length() > Key.MAX_BYTES || text.chars().anyMatch(c -> c > 0xff)) {
            throw new IllegalArgumentException(
                    "prefix, pattern and after have at most 1024 characters, one for each byte");
        }
        return text;
    }

    /** Returns the name of the row that counts a key. */
    public String rowOf(String key) {
        int end = endOfFolder(key);
        return end < 0 ? key : key.substring(0, end);
    }

    public boolean isFolder(String name) {
        return endOfFolder(name) >= 0;
    }

    private int endOfFolder(String key) {
        for (int i = prefix.length(); pattern.isEmpty() && i < key.length(); i++) {
            if (key.charAt(i) == '/' || key.charAt(i) == ':') {
                return i + 1;
            }
        }
        return -1;
    }

    /** Compares the names of two rows. */
    public int compare(String one, String other) {
        int foldersFirst = Boolean.compare(isFolder(other), isFolder(one));
        return foldersFirst == 0 ? one.compareTo(other) : foldersFirst;
    }

    /** Returns the test of the pattern. Unlike a regular expression, it never backtracks. */
    public Predicate<String> matcher() {
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1) {
            return key -> pattern.isEmpty() || key.equals(pattern);
        }
        String last = parts[parts.length - 1];
        return key -> {
            int end = key.startsWith(parts[0]) ? parts[0].length() : -1;
            for (int i = 1; i < parts.length - 1 && end >= 0; i++) {
                int at = key.indexOf(parts[i], end);
                end = at < 0 ? -1 : at + parts[i].length();
            }
            return end >= 0 && end + last.length() <= key.length() && key.endsWith(last);
        };
    }
}
