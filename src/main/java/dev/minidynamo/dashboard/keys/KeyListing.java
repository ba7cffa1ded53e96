package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.ListCursor;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One page of the list: folders, and then keys.
 *
 * @param total the keys of all pages; null if the nodes cannot count them
 * @param next the cursor of the next page, if there is one
 * @param caveat why the list may be wrong; usually empty
 */
public record KeyListing(
        List<Row> rows, @Nullable KeyCount total, @Nullable String next, String caveat) {

    /**
     * A folder or a key, whose visible text is {@code parent} followed by {@code name}.
     *
     * @param expiresAtMillis {@link Cell#NEVER} for a folder, or if it is not known
     * @param values the beginnings of a key's values; none if no node has reported them
     */
    public record Row(
            EncodedKey key,
            boolean folder,
            String parent,
            String name,
            KeyCount count,
            long expiresAtMillis,
            List<ValueLabel> values) {

        static Row of(
                String bytes, boolean folder, String prefix, KeyCount count, long expiresAtMillis) {
            EncodedKey key = KeysAddress.ofBytes(bytes);
            int parents = (int) prefix.chars().filter(c -> c == '/' || c == ':').count();
            String parent =
                    KeyPart.of(key).stream()
                            .limit(parents)
                            .map(KeyPart::label)
                            .collect(Collectors.joining());
            String name = key.visible().substring(parent.length());
            return name.isEmpty()
                    ? new Row(key, folder, "", parent, count, expiresAtMillis, List.of())
                    : new Row(key, folder, parent, name, count, expiresAtMillis, List.of());
        }

        private Row withValuesOf(CellPreview copy) {
            boolean hasText =
                    copy.unreadable()
                            || copy.alive().stream()
                                    .allMatch(value -> value.text() != null || value.bytes() == 0);
            // A value without a text is usually labelled with its size, but this list has a
            // separate column for sizes.
            List<ValueLabel> labels =
                    hasText
                            ? ValueLabel.of(copy)
                            : List.of(new ValueLabel("binary or large", false));
            return new Row(key, folder, parent, name, count, expiresAtMillis, labels);
        }
    }

    /**
     * Merges the pages that the nodes have returned. Each node was asked for one extra row, which
     * shows whether there is a next page.
     *
     * @param enough whether these nodes are known to have every acknowledged write
     */
    static KeyListing of(
            KeyFolderQuery query,
            Map<String, KeyFolderPage> pages,
            boolean enough,
            CountContext context,
            String caveat) {
        NavigableMap<String, Map<String, KeyFolderPage.Row>> byName = new TreeMap<>(query::compare);
        Map<String, Map<String, Tally>> totals = new HashMap<>();
        pages.forEach((node, page) -> {
            totals.put(node, page.total());
            page.rows()
                    .forEach(row ->
                            byName.computeIfAbsent(row.name(), _ -> new HashMap<>())
                                    .put(node, row));
        });
        String next = null;
        while (byName.size() >= query.limit()) {
            byName.pollLastEntry();
            next = cursorOf(byName.lastKey());
        }
        List<Row> rows =
                byName.values().stream()
                        .map(byNode -> merge(query, pages.keySet(), byNode, enough, context))
                        .toList();
        return new KeyListing(rows, KeyCount.of(totals, enough, context), next, caveat);
    }

    /**
     * Merges what the nodes report for one row. A folder that contains only one key is shown as
     * that key.
     */
    private static Row merge(
            KeyFolderQuery query,
            Set<String> nodes,
            Map<String, KeyFolderPage.Row> byNode,
            boolean enough,
            CountContext context) {
        Map<String, Map<String, Tally>> counts = new HashMap<>();
        nodes.forEach(node -> counts.put(node, Map.of()));
        byNode.forEach((node, row) -> counts.put(node, row.byOwners()));
        KeyCount count = KeyCount.of(counts, enough, context);
        KeyFolderPage.Row newest =
                Collections.max(
                        byNode.values(), Comparator.comparingLong(row -> sum(row).newestMillis()));
        boolean oneKey =
                byNode.values().stream()
                        .allMatch(row -> row.key().equals(newest.key()) && sum(row).keys() == 1);
        if (!oneKey) {
            return Row.of(newest.name(), true, query.prefix(), count, Cell.NEVER);
        }
        // A read returns the newest copy, even if only one owner has it.
        Tally tally = sum(newest);
        Map<String, FolderLag> shares = new HashMap<>();
        for (String node : nodes) {
            KeyFolderPage.Row row = byNode.get(node);
            boolean owner =
                    newest.byOwners().keySet().stream()
                            .anyMatch(owners -> KeyCount.isOwner(node, owners));
            FolderLag share = FolderLag.ofKey(row == null ? null : sum(row), owner, tally);
            shares.put(node, context.allowingForWrites(node, share, tally.newestMillis()));
        }
        return Row.of(
                newest.key(),
                false,
                query.prefix(),
                new KeyCount(tally, count.certain(), true, shares, count.missed()),
                newest.expiresAtMillis());
    }

    private static Tally sum(KeyFolderPage.Row row) {
        return KeyCount.sum(row.byOwners());
    }

    /** Converts a page of keys that {@code GET /kv} has returned. Such a page has no folders. */
    static KeyListing of(KeyFolderQuery query, KeyPage page, String caveat) {
        List<Row> rows = new ArrayList<>();
        Predicate<String> matcher = query.matcher();
        for (KeyPage.Entry entry : page.keys()) {
            String key = new String(entry.keyBytes(), StandardCharsets.ISO_8859_1);
            Tally tally = new Tally(1, entry.valueBytes(), 0, entry.writtenAtMillis());
            if (matcher.test(key)) {
                rows.add(
                        Row.of(
                                key,
                                false,
                                query.prefix(),
                                new KeyCount(tally, true, Map.of()),
                                Cell.NEVER));
            }
        }
        return new KeyListing(rows, null, page.cursor(), caveat);
    }

    /**
     * Encodes a name as a cursor. The format is the same as in {@code /kv}, so that bookmarked
     * addresses still lead to the same position.
     */
    static String cursorOf(String name) {
        return ListCursor.encode(name.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Decodes a cursor to the name in it; throws a {@link KeysException} if the cursor is invalid.
     */
    static String nameOf(String cursor) {
        try {
            return cursor.isEmpty()
                    ? ""
                    : new String(ListCursor.decode(cursor).bytes(), StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new KeysException("The cursor in this address is not valid.");
        }
    }

    /**
     * Whether a difference between nodes was attributed to a write under way. Only a later count
     * can confirm this.
     */
    boolean hasPending() {
        return Stream.concat(Stream.ofNullable(total), rows.stream().map(Row::count))
                .flatMap(count -> count.shares().values().stream())
                .anyMatch(FolderLag::pending);
    }

    /** Returns the keys of the rows that are no folders. */
    List<Key> keys() {
        return rows.stream().filter(row -> !row.folder).map(row -> row.key.key()).toList();
    }

    /**
     * Gives each key the values of its newest copy. Leaves out a deleted key, which a node that has
     * missed the delete still counts.
     */
    KeyListing withValues(Map<Key, KeyCopyComparison> copies) {
        List<Row> shown = new ArrayList<>();
        for (Row row : rows) {
            KeyCopyComparison key = row.folder ? null : copies.get(row.key.key());
            if (key == null) {
                shown.add(row);
            } else if (!key.isGone()) {
                shown.add(key.newestCopy().map(row::withValuesOf).orElse(row));
            }
        }
        return new KeyListing(shown, total, next, caveat);
    }
}
