package dev.minidynamo.dashboard.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/**
 * An address of the page Keys: a page of the list, and what is open beside it. Every link on the
 * page is a modified copy of the current address, so following it keeps the position in the list.
 *
 * @param prefix the prefix of the listed keys; empty to list all keys
 * @param pattern a search pattern that contains {@code *}, or empty. With a pattern, {@code prefix}
 *     is the text before its first {@code *}
 * @param cursor the cursor of this page; empty for the first page
 * @param back the cursors of the pages before this one, without the first page. Nodes list only
 *     forwards, so the address remembers the way back
 * @param version the version of the sibling that is edited or downloaded; may be empty
 */
public record KeysAddress(
        EncodedKey prefix,
        EncodedKey pattern,
        String cursor,
        List<String> back,
        View view,
        @Nullable EncodedKey key,
        String version) {

    /** What is shown beside the list. */
    public enum View {
        NOTHING,
        VALUE,
        NEW,
        DELETE,
        DELETE_FOLDER
    }

    /**
     * The maximum length of the cursors in {@code back}, which keeps an address within the 8 KB
     * that proxies allow. If they are longer, the earliest cursors are dropped.
     */
    static final int MAX_BACK_CHARACTERS = 3_000;

    private static final EncodedKey NO_PREFIX = new EncodedKey("", "");

    public static final KeysAddress ALL_KEYS =
            new KeysAddress(NO_PREFIX, NO_PREFIX, "", List.of(), View.NOTHING, null, "");

    /**
     * Parses the raw query string, because a key need not be valid UTF-8. If the query has a key
     * but no prefix, the list shows the folder of this key.
     *
     * @throws IllegalArgumentException if the key or the prefix is too long
     */
    public static KeysAddress parse(@Nullable String query) {
        Map<String, String> fields = fields(query == null ? "" : query);
        String keyBytes = fields.getOrDefault("key", "");
        EncodedKey key = keyBytes.isEmpty() ? null : ofBytes(keyBytes);
        String prefix = fields.getOrDefault("prefix", KeyPart.parentOf(keyBytes));
        // In "find", * is a wildcard; in "prefix", it is an ordinary character.
        String find = fields.get("find");
        if (find != null) {
            prefix = find.split("\\*", -1)[0];
        }
        String back = fields.getOrDefault("back", "");
        View view;
        if (key == null
                && fields.containsKey("deleteFolder")
                && find == null
                && !prefix.isEmpty()) {
            view = View.DELETE_FOLDER;
        } else if (key == null) {
            view = fields.containsKey("new") ? View.NEW : View.NOTHING;
        } else {
            view = fields.containsKey("delete") ? View.DELETE : View.VALUE;
        }
        return new KeysAddress(
                ofBytes(prefix),
                find == null || find.equals(prefix) ? NO_PREFIX : ofBytes(find),
                fields.getOrDefault("cursor", ""),
                back.isEmpty() ? List.of() : List.of(back.split("\\.")),
                view,
                key,
                fields.getOrDefault("version", ""));
    }

    /** Returns the first value of each parameter, with one character for each byte. */
    private static Map<String, String> fields(String query) {
        Map<String, String> fields = new HashMap<>();
        for (String field : new String(query.getBytes(UTF_8), ISO_8859_1).split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.putIfAbsent(
                    parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], ISO_8859_1));
        }
        return fields;
    }

    /** Converts a key or prefix that has one character for each byte. */
    public static EncodedKey ofBytes(String bytes) {
        if (bytes.length() > Key.MAX_BYTES) {
            throw new IllegalArgumentException("A key or a prefix has at most 1,024 bytes.");
        }
        return bytes.isEmpty() ? NO_PREFIX : EncodedKey.of(Key.of(bytes.getBytes(ISO_8859_1)));
    }

    private static String bytesOf(EncodedKey text) {
        return new String(text.bytes(), ISO_8859_1);
    }

    /** Returns the prefix as a user would type it. */
    public String typedPrefix() {
        return URLDecoder.decode(prefix.encoded(), UTF_8);
    }

    /** Returns the text of the field Find. */
    public String search() {
        return hasPattern() ? URLDecoder.decode(pattern.encoded(), UTF_8) : typedPrefix();
    }

    /**
     * Whether the list shows a folder: it has no pattern, and its prefix ends with a slash or a
     * colon.
     */
    public boolean isFolder() {
        return !hasPattern() && (prefix.text().endsWith("/") || prefix.text().endsWith(":"));
    }

    public boolean hasPattern() {
        return !pattern.encoded().isEmpty();
    }

    /** Returns the address of the first page of the keys with another prefix. */
    public KeysAddress list(EncodedKey other) {
        return new KeysAddress(other, NO_PREFIX, "", List.of(), View.NOTHING, null, "");
    }

    /**
     * Returns the address of a wider search, which finds this prefix or pattern anywhere in a key.
     * Returns null if the search is already that wide, or if its pattern would be empty or too
     * long.
     */
    public @Nullable KeysAddress anywhere() {
        String bytes = bytesOf(hasPattern() ? pattern : prefix);
        String wider = ("*" + bytes + "*").replaceAll("\\*+", "*");
        return wider.equals(bytes) || wider.equals("*") || wider.length() > Key.MAX_BYTES
                ? null
                : new KeysAddress(NO_PREFIX, ofBytes(wider), "", List.of(), View.NOTHING, null, "");
    }

    /**
     * Returns the query to send to the nodes; throws a {@link KeysException} for an invalid cursor.
     */
    KeyFolderQuery folderQuery() {
        return new KeyFolderQuery(
                bytesOf(prefix),
                bytesOf(pattern),
                KeyListing.nameOf(cursor),
                KeyListService.ROWS_PER_PAGE + 1);
    }

    /** Whether the open key is on a later page of the list. {@code listing} is the current page. */
    public boolean hasKeyOnLaterPage(KeyListing listing) {
        if (key == null || listing.next() == null) {
            return false;
        }
        KeyFolderQuery query = folderQuery();
        String name = bytesOf(key);
        return name.startsWith(query.prefix())
                && query.matcher().test(name)
                && !query.isFolder(name)
                && query.compare(name, KeyListing.nameOf(listing.next())) > 0;
    }

    /**
     * Returns this address with a page that begins at the open key. Its cursor is a name just
     * before the key, such as {@code CG\xff} for {@code CH}.
     */
    public KeysAddress atKey() {
        String name = bytesOf(Objects.requireNonNull(key));
        String before = name.substring(0, name.length() - 1);
        int last = name.charAt(name.length() - 1) - 1;
        if (folderQuery().isFolder(before + (char) last)) {
            // A cursor that names a folder would open the list among the folders, which come before
            // the keys.
            last--;
        }
        if (last >= 0) {
            before += (char) last + (name.length() < Key.MAX_BYTES ? "\u00ff" : "");
        }
        return new KeysAddress(
                prefix, pattern, KeyListing.cursorOf(before), back, view, key, version);
    }

    public KeysAddress first() {
        return page("", List.of());
    }

    public KeysAddress next(String nextCursor) {
        List<String> earlier = new ArrayList<>(back);
        if (!cursor.isEmpty()) {
            earlier.add(cursor);
        }
        while (String.join(".", earlier).length() > MAX_BACK_CHARACTERS) {
            earlier.removeFirst();
        }
        return page(nextCursor, earlier);
    }

    /** Returns the page before this one, or the first page if no earlier cursor is known. */
    public KeysAddress previous() {
        return back.isEmpty() ? first() : page(back.getLast(), back.subList(0, back.size() - 1));
    }

    private KeysAddress page(String pageCursor, List<String> earlier) {
        return new KeysAddress(prefix, pattern, pageCursor, earlier, View.NOTHING, null, "");
    }

    public KeysAddress open(EncodedKey other) {
        return beside(View.VALUE, other, "");
    }

    public KeysAddress closed() {
        return beside(View.NOTHING, null, "");
    }

    public KeysAddress newKey() {
        return beside(View.NEW, null, "");
    }

    public KeysAddress deletion() {
        return beside(View.DELETE, key, "");
    }

    public KeysAddress folderDeletion() {
        return beside(View.DELETE_FOLDER, null, "");
    }

    public KeysAddress sibling(String siblingVersion) {
        return beside(View.VALUE, key, siblingVersion);
    }

    private KeysAddress beside(View shown, @Nullable EncodedKey shownKey, String shownVersion) {
        return new KeysAddress(prefix, pattern, cursor, back, shown, shownKey, shownVersion);
    }

    /** Returns the query, with its question mark. */
    public String query() {
        StringJoiner query = new StringJoiner("&", "?", "");
        query.add(hasPattern() ? "find=" + pattern.encoded() : "prefix=" + prefix.encoded());
        if (!cursor.isEmpty()) {
            query.add("cursor=" + EncodedKey.encode(cursor));
        }
        if (!back.isEmpty()) {
            query.add("back=" + EncodedKey.encode(String.join(".", back)));
        }
        if (key != null) {
            query.add("key=" + key.encoded());
        }
        if (!version.isEmpty()) {
            query.add("version=" + EncodedKey.encode(version));
        }
        switch (view) {
            case NEW -> query.add("new");
            case DELETE -> query.add("delete");
            case DELETE_FOLDER -> query.add("deleteFolder");
            case NOTHING, VALUE -> {}
        }
        return query.toString();
    }

    /** Returns the address relative to the dashboard, because a proxy may add a path before it. */
    @Override
    public String toString() {
        return "keys" + query();
    }
}
