package dev.minidynamo.client;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The parameters of a request for keys. Values are passed on as the user gave them, because the
 * node checks them; null leaves a parameter out.
 */
public final class KeyQuery {

    public static final KeyQuery NONE = new KeyQuery(new LinkedHashMap<>());

    private final Map<String, String> encoded;

    private KeyQuery(Map<String, String> encoded) {
        this.encoded = encoded;
    }

    public KeyQuery r(@Nullable String r) {
        return with("r", r);
    }

    public KeyQuery w(@Nullable String w) {
        return with("w", w);
    }

    public KeyQuery mode(@Nullable String mode) {
        return with("mode", mode);
    }

    public KeyQuery ttl(@Nullable String seconds) {
        return with("ttl", seconds);
    }

    public KeyQuery expires(@Nullable String millis) {
        return with("expires", millis);
    }

    /**
     * Restricts a list to the keys from {@code start} (inclusive) to {@code end} (exclusive). An
     * empty array means that there is no bound on that side.
     */
    public KeyQuery between(byte[] start, byte[] end) {
        Map<String, String> changed = new LinkedHashMap<>(encoded);
        changed.compute("start", (_, _) -> start.length == 0 ? null : EncodedKey.encode(start));
        changed.compute("end", (_, _) -> end.length == 0 ? null : EncodedKey.encode(end));
        return new KeyQuery(changed);
    }

    public KeyQuery reversed() {
        return with("reverse", "true");
    }

    public KeyQuery explained() {
        return with("explain", "true");
    }

    public KeyQuery withValues() {
        return with("values", "true");
    }

    /**
     * Lets lists, and the reads of batches, find every acknowledged write; see {@link ReadGaps}.
     */
    public KeyQuery complete() {
        return with("complete", "true");
    }

    /** Switches read repair off for this request. */
    public KeyQuery withoutRepair() {
        return with("repair", "false");
    }

    KeyQuery with(String name, @Nullable String value) {
        Map<String, String> changed = new LinkedHashMap<>(encoded);
        changed.compute(name, (_, _) -> value == null ? null : EncodedKey.encode(value));
        return new KeyQuery(changed);
    }

    /**
     * Returns the path and query of a single request. The key is a parameter, because a path cannot
     * contain every key.
     */
    public String pathOf(KeyLine line) {
        long expiry = expiryOf(line);
        KeyQuery query = expiry == Cell.NEVER ? this : expires(String.valueOf(expiry));
        return "/kv?key=" + EncodedKey.encode(line.key()) + query.with("complete", null).text();
    }

    private static long expiryOf(KeyLine line) {
        return line.values().isEmpty() ? Cell.NEVER : line.values().getFirst().expiresAtMillis();
    }

    public String pathOfList(byte[] prefix, String cursor, int limit) {
        return "/kv?limit=%d&prefix=%s&cursor=%s%s"
                .formatted(limit, EncodedKey.encode(prefix), EncodedKey.encode(cursor), text());
    }

    String pathOfBatch() {
        return "/kv" + asQueryString();
    }

    /** Returns the parameters after a question mark, or an empty text if there are none. */
    public String asQueryString() {
        return text().replaceFirst("&", "?");
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        encoded.forEach((name, value) -> text.append('&').append(name).append('=').append(value));
        return text.toString();
    }
}
