package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.IndexChangeListener;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.storage.index.KeyFolderCounter;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderQuery;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.KeyRangeScan;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.store.storage.index.TransitScan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Finds and counts the keys of a store, for anti-entropy, lists and the removal of tombstones. It
 * uses only the index, so it never waits for the disk.
 */
public final class StoreQueries {

    private final KeyIndex index;
    private final Scheduler scheduler;
    private final LongSupplier expiryMillis;
    private final KeyFolderCounter folders;

    StoreQueries(IndexedCellLog cells, Scheduler scheduler, LongSupplier expiryMillis) {
        this.index = cells.index();
        this.scheduler = scheduler;
        this.folders = new KeyFolderCounter(scheduler, index);
        this.expiryMillis = expiryMillis;
    }

    /** Adds a listener. It is called now for every existing entry, and later for every change. */
    public void onChange(IndexChangeListener listener) {
        index.listen(listener);
    }

    /** Sets the listener that gets the key of each new cell, once reads can find it. */
    public void onWritten(Consumer<Key> listener) {
        index.onPut(listener);
    }

    /** Returns the undamaged entries of a leaf of the Merkle tree, in unsigned token order. */
    public List<MerkleLeafEntry> leaf(int leaf) {
        return index.entries(leaf);
    }

    /** Returns the clients' keys with this token that have a value which has not expired. */
    public List<Key> keysWithValue(long token) {
        long nowMillis = expiryMillis.getAsLong();
        return index.find(token).stream()
                .map(index::entry)
                .filter(entry -> !entry.tombstone() && nowMillis < entry.deadSinceMillis())
                .map(IndexEntry::key)
                .filter(key -> !key.isHidden())
                .toList();
    }

    /**
     * Returns a page of the clients' keys that were deleted or expired before {@code
     * deadBeforeMillis}.
     *
     * @param fromLeaf 0 for the first page, then the {@link IndexEntryPage#nextLeaf} of the last
     *     page
     * @param limit the approximate number of entries; a leaf is never split between pages
     */
    public IndexEntryPage tombstones(long deadBeforeMillis, int fromLeaf, int limit) {
        return index.page(
                slot -> slot.deadSinceMillis() < deadBeforeMillis && !slot.hidden(),
                fromLeaf,
                limit);
    }

    /**
     * Returns a page of cells with siblings whose last write was before {@code beforeMillis}, or
     * whose version vector may have more than 50 entries.
     */
    public IndexEntryPage siblings(long beforeMillis, int fromLeaf, int limit) {
        return index.page(slot -> slot.isWorthPruning(beforeMillis), fromLeaf, limit);
    }

    /** Returns a page of all cells whose last write was before {@code millis}. */
    public IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit) {
        return index.page(slot -> slot.wallMillis() < millis, fromLeaf, limit);
    }

    /**
     * Finds one page of the keys of a range for which this store or a log of hints has a value; see
     * {@link KeyRangeScan}.
     */
    public void scan(
            Request.ListKeys request, Collection<IndexedCellLog> hints, Consumer<Reply.Page> done) {
        List<KeyIndex> indexes = new ArrayList<>(List.of(index));
        hints.forEach(hintLog -> indexes.add(hintLog.index()));
        new KeyRangeScan(scheduler, indexes, request, expiryMillis.getAsLong()).run(done);
    }

    /**
     * Finds one page of the hints, and of the copies in some partitions; see {@link TransitScan}.
     */
    public void scanInTransit(
            Request.ListKeys request,
            Collection<IndexedCellLog> hints,
            BitSet partitions,
            Consumer<Reply.Page> done) {
        List<TransitScan.Source> sources = new ArrayList<>();
        for (IndexedCellLog hintLog : hints) {
            sources.add(new TransitScan.Source(hintLog.index(), _ -> true));
        }
        if (!partitions.isEmpty()) {
            sources.add(
                    new TransitScan.Source(
                            index, slot -> partitions.get(Ring.partitionOf(slot.token()))));
        }
        new TransitScan(scheduler, sources, request).run(done);
    }

    /** Finds one page of the hidden keys of a range for which this store has a value. */
    public void scanHidden(Request.ListKeys request, Consumer<Reply.Page> done) {
        KeyRangeScan.ofHiddenKeys(scheduler, index, request, expiryMillis.getAsLong()).run(done);
    }

    /** Counts the keys by folder; see {@link KeyFolderCounter#count}. */
    public void countFolders(
            Ring ring,
            KeyFolderQuery query,
            long nowMillis,
            long sinceMillis,
            Consumer<KeyFolderPage> done) {
        folders.count(ring, query, nowMillis, sinceMillis, done);
    }

    public long liveKeys() {
        return index.liveKeys(expiryMillis.getAsLong());
    }

    /** Whether the store has no key, not even a tombstone. */
    public boolean isEmpty() {
        return index.size() == 0;
    }

    /**
     * Whether most dead entries may be tombstones with a version after {@code millis}. This is an
     * estimate: it is true if the store has had any version after that time, and most of its dead
     * entries are tombstones. Unlike an expired value, a tombstone gets its age from its version.
     */
    public boolean mayHaveMostlyDeletesAfter(long millis) {
        return index.maxTimestamp() > Version.timestampOf(millis)
                && 2 * index.tombstones().entries() > index.size() - liveKeys();
    }
}
