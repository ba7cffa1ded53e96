package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Notes what the node stores for the keys that it was last asked about. It looks at a key before
 * and after each request, and at intervals. A look needs only the index, unless the key has changed
 * in a way that the last write does not explain.
 */
final class CopyNoteTaker {

    /**
     * The maximum number of watched keys. It is small, because each key is looked up again and
     * again on the event loop.
     */
    private static final int MAX_KEYS = 64;

    /** Stands for the value of a damaged record. */
    private static final byte[] UNREADABLE = "(damaged)".getBytes(StandardCharsets.UTF_8);

    private final ReplayNoteBuffer buffer;
    private final WalStore store;
    private final HintManager hints;
    private final Map<Key, LastSeen> keys =
            new LinkedHashMap<>(MAX_KEYS, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<Key, LastSeen> eldest) {
                    return size() > MAX_KEYS;
                }
            };

    /** The entry of a key in the index of a log, and its cell with shortened values. */
    private record Stored(IndexEntry entry, Cell cell) {}

    /** The result of the last look at a key. */
    private static final class LastSeen {
        private @Nullable Stored copy;
        private final Map<NodeId, Stored> hints = new TreeMap<>();
        private Note.@Nullable Holds noted;
    }

    CopyNoteTaker(ReplayNoteBuffer buffer, WalStore store, HintManager hints) {
        this.buffer = buffer;
        this.store = store;
        this.hints = hints;
    }

    /**
     * Notes the hints that an earlier process has left on disk, and watches their keys from now on.
     */
    void noteHints() {
        for (IndexedCellLog log : hints.logs().values()) {
            int leaf = 0;
            while (leaf != IndexEntryPage.END && keys.size() < MAX_KEYS) {
                IndexEntryPage page = log.page(Long.MAX_VALUE, leaf, MAX_KEYS - keys.size());
                page.entries().forEach(hint -> noteCopies(hint.key(), null));
                leaf = page.nextLeaf();
            }
        }
    }

    /** Whether the node was asked about this key lately. */
    boolean isKnown(Key key) {
        return keys.containsKey(key);
    }

    /**
     * Looks at a key now, and at intervals from now on.
     *
     * @param written the write that the node has just stored, or null
     */
    void noteCopies(Key key, Request.@Nullable Write written) {
        noteCopies(key, keys.computeIfAbsent(key, _ -> new LastSeen()), written);
    }

    /**
     * Notes the changes that no request has caused, such as a deleted hint or a removed tombstone.
     */
    void noteChanges() {
        keys.forEach((key, seen) -> {
            if (buffer.isNoted(key)) {
                noteCopies(key, seen, null);
            }
        });
    }

    private void noteCopies(Key key, LastSeen seen, Request.@Nullable Write written) {
        seen.copy = stored(store.cells(), key, seen.copy, cellFor(null, written));
        Map<NodeId, IndexedCellLog> logs = hints.logs();
        seen.hints.keySet().retainAll(logs.keySet());
        logs.forEach((target, log) ->
                seen.hints.compute(
                        target, (_, last) -> stored(log, key, last, cellFor(target, written))));
        List<Note.Hint> kept = new ArrayList<>();
        seen.hints.forEach((target, hint) -> {
            Siblings siblings = hint.cell instanceof Siblings all ? all : null;
            kept.add(new Note.Hint(target, hint.entry.version(), siblings));
        });
        Note.Holds now = new Note.Holds(key, seen.copy == null ? null : seen.copy.cell, kept);
        if (!now.equals(seen.noted)) {
            seen.noted = now;
            buffer.add(now);
        }
    }

    /**
     * Returns the cell of a write if it was stored as a hint for {@code target} or, if {@code
     * target} is null, as the node's own copy. Otherwise returns null.
     */
    private static @Nullable Cell cellFor(@Nullable NodeId target, Request.@Nullable Write write) {
        return write != null && Objects.equals(write.hintFor(), target) ? write.cell() : null;
    }

    /** Returns what a log has for a key, or null if it has nothing. */
    private static @Nullable Stored stored(
            IndexedCellLog log, Key key, @Nullable Stored last, @Nullable Cell written) {
        IndexEntry entry = log.entry(key);
        if (entry == null) {
            return null;
        }
        if (written != null && isAllThatIsStored(written, entry, last)) {
            return new Stored(entry, ReplayValueTruncator.of(entry.key(), written));
        }
        // A write can change siblings and leave their version and size as they were.
        if (last != null && last.entry.equals(entry) && (written == null || !entry.siblings())) {
            return last;
        }
        Cell cell = log.read(key);
        return new Stored(
                entry,
                cell == null
                        ? new Cell.Live(entry.version(), UNREADABLE, "", Cell.NEVER)
                        : ReplayValueTruncator.of(key, cell));
    }

    /** Whether a write has replaced the last cell, and was not merged with other values. */
    private static boolean isAllThatIsStored(
            Cell written, IndexEntry entry, @Nullable Stored last) {
        return written.version().equals(entry.version())
                && written.valueBytes() == entry.valueBytes()
                && (last == null
                        || CellMerge.includes(
                                ReplayValueTruncator.of(entry.key(), written), last.cell));
    }
}
