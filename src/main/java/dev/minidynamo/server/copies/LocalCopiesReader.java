package dev.minidynamo.server.copies;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.storage.wal.LogSpaceMap;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the copies and hints of a node for display. It asks no other node and changes nothing, so
 * that looking at a key does not trigger a read repair. All methods are called on the event loop;
 * workers read the disk.
 *
 * <p>The cost is that the dashboard's table is up to a second behind, and that each node has to
 * remember its last 256 changes.
 */
final class LocalCopiesReader {

    /**
     * How many recently changed keys a report includes: one for each row of the dashboard's table.
     */
    static final int RECENT_KEYS = 8;

    /** Each hint needs a disk read, so a page has no more hints than fit on a screen. */
    static final int HINTS_PER_PAGE = 20;

    /**
     * A larger value is not read; only its size is shown. A cell with siblings is read whatever its
     * size, because their versions have to be compared.
     */
    static final int MAX_READ_BYTES = 64 << 10;

    private final Node node;
    private final RecentCopyChanges changes;
    private final NewestKeysAtStart newestAtStart;

    /** Creates the reader, and starts to observe the node's writes. */
    LocalCopiesReader(Node node) {
        this.node = node;
        this.changes = new RecentCopyChanges(node.store().cells(), node.environment().clock());
        node.intercept(changes::observing);
        List<IndexedCellLog> logs = new ArrayList<>(node.hints().logs().values());
        logs.add(node.store().cells());
        this.newestAtStart = new NewestKeysAtStart(logs);
        newestAtStart.search(node.environment().scheduler());
    }

    /**
     * Reports the current state of the {@code wanted} keys and of the most recently changed keys.
     */
    void report(List<Key> wanted, Consumer<LocalCopiesReport> done) {
        IndexedCellLog store = node.store().cells();
        Set<Key> keys = recentKeys();
        wanted.stream().filter(key -> !key.isHidden()).forEach(keys::add);
        boolean complete =
                keys.stream().filter(key -> store.entry(key) != null).count()
                        == store.entries() - store.hiddenEntries();
        long hintsReceived = changes.hintsReceived();
        LogSpaceMap layout = node.store().upkeep().layout();
        StoreStatus.Start start = node.store().status().start();
        read(
                keys,
                states ->
                        done.accept(
                                new LocalCopiesReport(
                                        node.startedMillis(),
                                        states,
                                        complete,
                                        hintsReceived,
                                        layout,
                                        start)));
    }

    private Set<Key> recentKeys() {
        return Stream.concat(changes.keys(RECENT_KEYS).stream(), newestAtStart.keys())
                .distinct()
                .limit(RECENT_KEYS)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns about {@code limit} entries; fewer only at the end of the index. */
    private static IndexEntryPage page(IndexedCellLog log, int fromLeaf, int limit) {
        List<IndexEntry> entries = new ArrayList<>();
        int leaf = fromLeaf;
        while (leaf != IndexEntryPage.END && entries.size() < limit) {
            IndexEntryPage part = log.page(Long.MAX_VALUE, leaf, limit - entries.size());
            entries.addAll(part.entries());
            leaf = part.nextLeaf();
        }
        return new IndexEntryPage(entries, leaf);
    }

    private void read(Set<Key> keys, Consumer<List<KeyState>> done) {
        Map<NodeId, IndexedCellLog> hintLogs = node.hints().logs();
        Map<Key, Held> copies = new HashMap<>();
        Map<NodeId, Map<Key, Held>> hints = new TreeMap<>();
        Runnable onLogRead =
                Scheduler.countdown(
                        hintLogs.size() + 1,
                        () ->
                                done.accept(
                                        keys.stream()
                                                .map(key -> state(key, copies.get(key), hints))
                                                .toList()));
        hintLogs.forEach((target, log) ->
                preview(
                        log,
                        target,
                        keys,
                        found -> {
                            hints.put(target, found);
                            onLogRead.run();
                        }));
        preview(
                node.store().cells(),
                null,
                keys,
                found -> {
                    copies.putAll(found);
                    onLogRead.run();
                });
    }

    /** A copy or a hint, and the change that made it. */
    private record Held(CellPreview cell, LocalCopiesReport.@Nullable Change change) {}

    private static KeyState state(
            Key key, @Nullable Held copy, Map<NodeId, Map<Key, Held>> hintsByTarget) {
        List<Hint> hints = new ArrayList<>();
        hintsByTarget.forEach((target, kept) -> {
            Held hint = kept.get(key);
            if (hint != null) {
                hints.add(new Hint(target, hint.cell, hint.change));
            }
        });
        return copy == null
                ? new KeyState(key.bytes(), null, null, hints)
                : new KeyState(key.bytes(), copy.cell, copy.change, hints);
    }

    /**
     * Reads previews of the given keys from a log, and skips the keys that the log does not have.
     * {@code hintFor} is the target of a hint log, or null for the log of the node's own copies.
     */
    private void preview(
            IndexedCellLog log,
            @Nullable NodeId hintFor,
            Collection<Key> keys,
            Consumer<Map<Key, Held>> done) {
        long now = node.failureDetector().clusterMillis();
        List<IndexEntry> entries = keys.stream().map(log::entry).filter(Objects::nonNull).toList();
        Map<Key, Held> found = new LinkedHashMap<>();
        for (IndexEntry entry : entries) {
            found.put(
                    entry.key(),
                    new Held(previewFromIndex(entry, now), changes.last(entry.key(), hintFor)));
        }
        log.peek(
                entries.stream()
                        .filter(LocalCopiesReader::shouldRead)
                        .map(IndexEntry::key)
                        .toList(),
                cells -> {
                    found.replaceAll((key, held) -> {
                        Cell cell = cells.get(key);
                        return cell == null
                                ? held
                                : new Held(CellPreview.of(cell, now), held.change);
                    });
                    done.accept(found);
                });
    }

    private static boolean shouldRead(IndexEntry entry) {
        return entry.siblings() || entry.valueBytes() <= MAX_READ_BYTES;
    }

    /** Returns what the index alone says about a cell that is too large or cannot be read. */
    private static CellPreview previewFromIndex(IndexEntry entry, long nowMillis) {
        boolean expired = nowMillis >= entry.deadSinceMillis();
        CellPreview.Value value =
                new CellPreview.Value(entry.version(), null, entry.valueBytes(), expired, false);
        List<CellPreview.Value> values = entry.tombstone() ? List.of() : List.of(value);
        return new CellPreview(entry.version(), List.of(), values, shouldRead(entry));
    }

    /** Lists the hints for a target, from a cursor on; the first page has the cursor 0. */
    void hints(NodeId target, int cursor, Consumer<HintPage> done) {
        IndexedCellLog log = node.hints().logs().get(target);
        if (log == null) {
            done.accept(new HintPage(List.of(), null));
            return;
        }
        IndexEntryPage page = page(log, cursor, HINTS_PER_PAGE);
        boolean more = !page(log, page.nextLeaf(), 1).entries().isEmpty();
        preview(
                log,
                target,
                page.entries().stream().map(IndexEntry::key).toList(),
                found -> {
                    List<HintPage.Entry> hints = new ArrayList<>();
                    found.forEach((key, held) -> hints.add(HintPage.Entry.of(key, held.cell)));
                    done.accept(new HintPage(hints, more ? page.nextLeaf() : null));
                });
    }
}
