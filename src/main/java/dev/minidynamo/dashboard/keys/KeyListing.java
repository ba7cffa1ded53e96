package dev.minidynamo.dashboard.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.minidynamo.client.EncodedKey;
import dev.minidynamo.client.KeyPage;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One page of the list of keys.
 *
 * @param groups the parts after the prefix that several keys of this page share
 * @param next the cursor of the next page, if there is one
 * @param caveat why the list may be wrong; usually empty
 */
public record KeyListing(
        List<Row> rows, List<KeyPart> groups, @Nullable String next, String caveat) {

    /** A key, whose visible text is {@code parent} followed by {@code name}. */
    public record Row(EncodedKey key, String parent, String name, long bytes, long writtenMillis) {

        static Row of(KeyPage.Entry entry) {
            EncodedKey key = KeysAddress.ofBytes(URLDecoder.decode(entry.keyEncoded(), ISO_8859_1));
            String visible = key.visible();
            String parent = KeyPart.parentOf(visible);
            return new Row(
                    key,
                    parent,
                    visible.substring(parent.length()),
                    entry.valueBytes(),
                    entry.writtenAtMillis());
        }
    }

    static KeyListing of(KeyPage page, EncodedKey prefix, String caveat) {
        List<Row> rows = page.keys().stream().map(Row::of).toList();
        Map<KeyPart, Integer> sizes = new LinkedHashMap<>();
        for (Row row : rows) {
            KeyPart.of(row.key).stream()
                    .filter(part -> part.prefix().encoded().length() > prefix.encoded().length())
                    .findFirst()
                    .ifPresent(group -> sizes.merge(group, 1, Integer::sum));
        }
        sizes.values().removeIf(size -> size < 2);
        return new KeyListing(rows, List.copyOf(sizes.keySet()), page.cursor(), caveat);
    }
}
