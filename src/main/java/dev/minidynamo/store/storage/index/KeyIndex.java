package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.RuntimeAssertions;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogPosition;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The index in memory. It has the version, the hash and the log position of every key, in 65,536
 * buckets by the upper 16 bits of the token.
 *
 * <p>A bucket is a leaf of the Merkle tree, so a leaf is listed without a search. At 5 million keys
 * a bucket has 76 entries, and a look-up is a binary search in an array of longs. Lists of keys use
 * the {@link KeyOrder}.
 *
 * <p>The buckets are plain arrays instead of a map of objects, so a snapshot is a copy of arrays.
 * The cost is that an insertion moves half a bucket on average.
 */
public final class KeyIndex {

    /** The number of leaves of the Merkle tree, and of buckets. */
    public static final int LEAVES = 1 << 16;

    /** An estimate of the memory for a bucket's object and the headers of its arrays. */
    private static final int BUCKET_BYTES = 96;

    /** Bounds the time for one page, even if hardly any entry matches. */
    private static final int PAGE_LEAVES = 8192;

    private static final IndexBucket EMPTY = new IndexBucket();

    private final IndexBucket[] buckets = new IndexBucket[LEAVES];
    private final BitSet occupied = new BitSet(LEAVES);
    final WriterIdTable writers = new WriterIdTable();
    private final List<IndexChangeListener> listeners = new ArrayList<>();
    private final Map<Long, Long> liveBytesBySegment = new HashMap<>();
    private final ExpiriesPerSecond expiries = new ExpiriesPerSecond();

    /**
     * The number of entries for each second in which they were written; null in the index of a
     * store. A store keeps its entries for years, so it would need too many counts.
     */
    private final @Nullable WritesPerSecond writeTimes;

    /** Null while the log is opened, because ordering all keys at once is faster. */
    private @Nullable KeyOrder order;

    private @Nullable KeyOrder tombstoneOrder;

    private Consumer<Key> putListener = _ -> {};

    private long changes;

    private long entryBytes;
    private long entries;
    private EntryTotals tombstones = EntryTotals.NONE;

    /** The number of hidden keys among the {@link #entries}, and among the {@link #tombstones}. */
    private long hiddenEntries;

    private long hiddenTombstones;

    /**
     * The totals of the hidden keys whose values expire. Such values count as dead from the start,
     * so they are not included in {@link #expiries}.
     */
    private EntryTotals deadHidden = EntryTotals.NONE;

    /** The total size of the log records that the index points at. */
    private long liveBytes;

    /** The highest timestamp that any entry has ever had. */
    private long maxTimestamp;

    /** The number of entries that searches have gone through; a measure of work for tests. */
    long entriesVisited;

    /**
     * The place of an entry's record. Unlike a {@link Slot}, it stays valid when the index changes.
     */
    public record Place(long token, long position, int frameBytes) {

        public static Place of(Slot slot) {
            return new Place(slot.token(), slot.position(), slot.frameBytes());
        }
    }

    public KeyIndex() {
        this(null);
    }

    public KeyIndex(@Nullable WritesPerSecond writeTimes) {
        this.writeTimes = writeTimes;
        Arrays.fill(buckets, EMPTY);
    }

    public static int leafOf(long token) {
        return (int) (token >>> 48);
    }

    /** Orders the keys, and keeps them in order from now on. */
    public void orderKeys(int maxBlockKeys) {
        order = new KeyOrder(this, /* ofTombstones= */ false, maxBlockKeys);
        tombstoneOrder = new KeyOrder(this, /* ofTombstones= */ true, maxBlockKeys);
    }

    KeyOrder order() {
        return Objects.requireNonNull(order);
    }

    KeyOrder tombstoneOrder() {
        return Objects.requireNonNull(tombstoneOrder);
    }

    private KeyOrder orderOf(boolean tombstones) {
        return tombstones ? tombstoneOrder() : order();
    }

    public long size() {
        return entries;
    }

    public EntryTotals tombstones() {
        return tombstones;
    }

    public long liveBytes() {
        return liveBytes;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    public long entriesVisited() {
        return entriesVisited;
    }

    /** Returns the size of the records in a segment at which entries point. */
    public long liveBytesIn(long segment) {
        return liveBytesBySegment.getOrDefault(segment, 0L);
    }

    /** Returns the number of entries that are not hidden, dead ones included. */
    public long clientKeys() {
        return entries - hiddenEntries;
    }

    public long hiddenEntries() {
        return hiddenEntries;
    }

    /** Returns the number of tombstones, without those of hidden keys. */
    public long deletedKeys() {
        return tombstones.entries() - hiddenTombstones;
    }

    /** Returns the number of clients' keys with a value that has not expired. */
    public long liveKeys(long wallMillis) {
        return clientKeys() - deletedKeys() - expiries.passed(wallMillis).entries();
    }

    /** Returns the totals of the tombstones, and of the expired values, hidden or not. */
    public EntryTotals dead(long wallMillis) {
        return tombstones.plus(expiries.passed(wallMillis), 1).plus(deadHidden, 1);
    }

    /** Returns the share of {@link #bytes()} that some entries take. */
    long bytesOf(EntryTotals some) {
        return entryBytes == 0 ? 0 : (long) ((double) some.entryBytes() / entryBytes * bytes());
    }

    /**
     * Returns the approximate memory that the index takes, in bytes. The arrays have room for about
     * an eighth more.
     */
    public long bytes() {
        long buckets = BUCKET_BYTES * Math.min(entries, LEAVES);
        long counts = expiries.bytes() + (writeTimes == null ? 0 : writeTimes.bytes());
        return entryBytes + entryBytes / 8 + buckets + counts + KeyOrder.KEY_BYTES * entries;
    }

    /** See {@link WritesPerSecond#oldestMillis}; 0 if this index does not count its writes. */
    public long oldestMillis() {
        return writeTimes == null ? 0 : writeTimes.oldestMillis();
    }

    /** Adds a listener. It is called now for every existing entry, and later for every change. */
    public void listen(IndexChangeListener next) {
        listeners.add(next);
        for (int leaf = nextLeaf(0); leaf < LEAVES; leaf = nextLeaf(leaf + 1)) {
            for (Slot slot : slots(leaf)) {
                next.changed(leaf, 0, visibleHash(slot));
            }
        }
    }

    /** Sets the listener that gets the key of each new cell, unless the key is hidden. */
    public void onPut(Consumer<Key> listener) {
        putListener = listener;
    }

    public IndexBucket bucket(int leaf) {
        return buckets[leaf];
    }

    /** Returns the entries of a leaf in unsigned order of their tokens. */
    public List<Slot> slots(int leaf) {
        entriesVisited += buckets[leaf].count;
        return buckets[leaf].slots();
    }

    public List<MerkleLeafEntry> entries(int leaf) {
        List<MerkleLeafEntry> entries = new ArrayList<>();
        for (Slot slot : slots(leaf)) {
            if (!slot.damaged()) {
                entries.add(
                        new MerkleLeafEntry(
                                slot.token(), slot.timestamp(), slot.hash(), slot.siblings()));
            }
        }
        return entries;
    }

    /**
     * Returns the first leaf from {@code leaf} on that has entries; {@link #LEAVES} if there is
     * none.
     */
    public int nextLeaf(int leaf) {
        int next = occupied.nextSetBit(leaf);
        return next < 0 ? LEAVES : next;
    }

    /**
     * Returns a page of about {@code limit} wanted entries, beginning at a leaf. A page can be
     * shorter, because it covers a limited number of leaves.
     */
    public IndexEntryPage page(Predicate<Slot> filter, int fromLeaf, int limit) {
        return page(filter, fromLeaf, limit, Long.MAX_VALUE);
    }

    /** Returns a page that also ends once its records take about {@code maxBytes} in the log. */
    public IndexEntryPage page(Predicate<Slot> filter, int fromLeaf, int limit, long maxBytes) {
        List<IndexEntry> found = new ArrayList<>();
        long bytes = 0;
        int end = Math.min(LEAVES, fromLeaf + PAGE_LEAVES);
        int leaf = Math.min(end, nextLeaf(fromLeaf));
        while (leaf < end && found.size() < limit && bytes < maxBytes) {
            for (Slot slot : slots(leaf)) {
                if (!slot.damaged() && filter.test(slot)) {
                    found.add(entry(slot));
                    bytes += slot.frameBytes();
                }
            }
            leaf = Math.min(end, nextLeaf(leaf + 1));
        }
        return new IndexEntryPage(found, leaf == LEAVES ? IndexEntryPage.END : leaf);
    }

    public @Nullable Slot find(Key key) {
        long token = key.token();
        return buckets[leafOf(token)].find(token, key.bytes());
    }

    /** Returns the entry that points at this record; null if there is none any more. */
    public @Nullable Slot find(Place place) {
        for (Slot slot : find(place.token)) {
            if (slot.position() == place.position) {
                return slot;
            }
        }
        return null;
    }

    public List<Slot> find(long token) {
        return buckets[leafOf(token)].find(token);
    }

    /** See {@link IndexBucket#findByShortToken}. */
    void findByShortToken(int shortToken, List<Slot> found) {
        buckets[leafOf((long) shortToken << Integer.SIZE)].findByShortToken(shortToken, found);
    }

    /**
     * Releases the writer numbers that no entry uses, so that new writers can get them. Does
     * nothing while few numbers are taken.
     */
    public void reuseWriters() {
        if (writers.isFilling()) {
            BitSet used = new BitSet();
            for (int leaf = nextLeaf(0); leaf < LEAVES; leaf = nextLeaf(leaf + 1)) {
                slots(leaf).forEach(slot -> used.set(slot.writer()));
            }
            writers.reuseAllBut(used);
        }
    }

    public Version version(Slot slot) {
        return writers.version(slot.writer(), slot.timestamp());
    }

    public IndexEntry entry(Slot slot) {
        return new IndexEntry(
                slot.key(),
                version(slot),
                slot.valueBytes(),
                slot.deadSinceMillis(),
                slot.tombstone(),
                slot.siblings());
    }

    private static long visibleHash(Slot slot) {
        return slot.damaged() ? 0 : slot.hash();
    }

    void load(int leaf, IndexBucket bucket) {
        setBucket(leaf, bucket);
        bucket.slots().forEach(slot -> count(slot, 1));
    }

    private void setBucket(int leaf, IndexBucket bucket) {
        buckets[leaf] = bucket;
        occupied.set(leaf, bucket != EMPTY);
    }

    /**
     * Points the entry of a key at the record at {@code position}, without comparing versions. Adds
     * the entry if there is none.
     */
    public void put(CellRecord record, long position, int frameBytes) {
        long token = record.key().token();
        int leaf = leafOf(token);
        if (buckets[leaf] == EMPTY) {
            setBucket(leaf, new IndexBucket());
        }
        byte[] key = record.key().bytes();
        Slot slot = buckets[leaf].find(token, key);
        boolean isNew = slot == null;
        boolean wasTombstone = slot != null && slot.tombstone();
        long deadSinceBefore = slot == null ? 0 : slot.deadSinceMillis();
        long before = 0;
        if (slot != null) {
            before = visibleHash(slot);
            count(slot, -1);
            if (slot.expires() != record.expires()) {
                slot.remove();
                slot = null;
            }
        }
        if (slot == null) {
            slot = buckets[leaf].add(token, key, record.expires());
        }
        Version version = record.cell().version();
        slot.set(record, writers.numberOf(version.writer(), version.incarnation()));
        slot.setPlace(position, frameBytes);
        count(slot, 1);
        updateOrder(slot, isNew, wasTombstone, deadSinceBefore);
        notifyListeners(leaf, before, slot.hash());
        if (!record.key().isHidden()) {
            putListener.accept(record.key());
        }
    }

    private void updateOrder(Slot slot, boolean isNew, boolean wasTombstone, long deadSinceBefore) {
        if (order == null) {
            return;
        }
        if (isNew) {
            orderOf(slot.tombstone()).add(slot);
        } else if (wasTombstone != slot.tombstone()) {
            orderOf(wasTombstone).remove(slot);
            orderOf(slot.tombstone()).add(slot);
        } else if (!slot.tombstone() && slot.deadSinceMillis() > deadSinceBefore) {
            order.prolong(slot);
        }
    }

    /** Returns the number of changes of entries that have been reported to the listeners so far. */
    long changes() {
        return changes;
    }

    private void notifyListeners(int leaf, long hashBefore, long hashAfter) {
        if (hashBefore != hashAfter) {
            changes++;
            listeners.forEach(listener -> listener.changed(leaf, hashBefore, hashAfter));
        }
    }

    /** Adds an entry to the totals, or subtracts it if {@code sign} is -1. */
    private void count(Slot slot, int sign) {
        entries += sign;
        entryBytes += (long) sign * slot.bytes();
        boolean hidden = slot.hidden();
        hiddenEntries += hidden ? sign : 0;
        if (slot.tombstone()) {
            tombstones = tombstones.plus(slot.totals(), sign);
            hiddenTombstones += hidden ? sign : 0;
        } else if (slot.expires() && hidden) {
            deadHidden = deadHidden.plus(slot.totals(), sign);
        } else if (slot.expires()) {
            expiries.count(slot.deadSinceMillis(), slot.totals(), sign);
        }
        if (writeTimes != null) {
            writeTimes.count(slot.wallMillis(), sign);
        }
        maxTimestamp = Math.max(maxTimestamp, slot.timestamp());
        liveBytes += (long) sign * slot.frameBytes();
        liveBytesBySegment.merge(
                LogPosition.segmentOf(slot.position()),
                (long) sign * slot.frameBytes(),
                (a, b) -> a + b == 0 ? null : a + b);
    }

    /** Points an entry at another copy of its record. */
    public void move(Slot slot, long position, int frameBytes) {
        count(slot, -1);
        slot.setPlace(position, frameBytes);
        count(slot, 1);
    }

    public void remove(Slot slot) {
        int leaf = leafOf(slot.token());
        long before = visibleHash(slot);
        count(slot, -1);
        if (order != null) {
            orderOf(slot.tombstone()).remove(slot);
        }
        slot.remove();
        if (slot.bucket().count == 0) {
            setBucket(leaf, EMPTY);
        }
        notifyListeners(leaf, before, 0);
    }

    public void removeDamaged(int leaf) {
        slots(leaf).reversed().stream().filter(Slot::damaged).forEach(this::remove);
    }

    /**
     * Marks the record of an entry as unreadable. The entry keeps its version, so that no older
     * cell is accepted.
     */
    public void markDamaged(Slot slot) {
        RuntimeAssertions.check(!slot.damaged(), "an entry is marked as damaged once");
        long before = visibleHash(slot);
        move(slot, 0, 0);
        slot.setDamaged();
        notifyListeners(leafOf(slot.token()), before, 0);
    }

    /** Applies a record of the log while the log is opened; see {@link CellRecord#replaces}. */
    public void replay(CellRecord record, long position, int frameBytes) {
        Slot held = find(record.key());
        if (held != null && !record.replaces(version(held), held.siblings())) {
            return;
        }
        if (!record.removed()) {
            put(record, position, frameBytes);
        } else if (held != null) {
            remove(held);
        }
    }
}
