package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.ports.RuntimeAssertions;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the values of a {@link KeyIndex}, or its tombstones, by ranges of keys. The index itself is
 * ordered by token. Tombstones have an order of their own, so that ordinary lists do not pass them.
 *
 * <p>The keys are divided into blocks, like the leaves of a B-tree. For example, one block has the
 * keys from {@code apple} up to {@code milk}, and the next one those from {@code milk} on. A block
 * holds only a <i>short token</i> for each key, the upper half of its token, which leads to the key
 * in the index. So a key costs about five bytes. Nothing is stored on disk.
 *
 * <p>A write adds its key at the end of the block, which is cheap. A list that needs only a part of
 * a block sorts the block, so that the following lists can find their part by a binary search.
 *
 * <p>A list thus reads only the keys near its page. Tombstones need an order because an export also
 * lists the hints of deletes. Building the order takes a pass through all keys at each start.
 */
final class KeyOrder {

    /** A time at which no entry is dead yet, so that a search finds them all. */
    static final long BEFORE_ALL_MILLIS = Long.MIN_VALUE;

    /** An estimate of the memory for a key: its short token, and its share of a block. */
    static final int KEY_BYTES = 5;

    /** The number of keys by which the array of a block grows. */
    private static final int GROWTH = 8;

    /** More samples would make the first blocks more even, and the start slower. */
    private static final int SAMPLES_PER_BLOCK = 4;

    private final KeyIndex index;
    private final boolean ofTombstones;
    private final int maxBlockKeys;

    /**
     * In key order. Each block ends where the next one starts, and the first starts at zero bytes.
     */
    private final List<Block> blocks = new ArrayList<>();

    /**
     * Orders the entries that the index has. It does not sort them all: the order of tokens is
     * random, so the first keys in that order are a sample, which gives the bounds of the blocks.
     */
    KeyOrder(KeyIndex index, boolean ofTombstones, int maxBlockKeys) {
        this.index = index;
        this.ofTombstones = ofTombstones;
        this.maxBlockKeys = maxBlockKeys;
        blocks.add(new Block(KeyRange.ALL.start()));
        long tombstones = index.tombstones().entries();
        long entries = ofTombstones ? tombstones : index.size() - tombstones;
        if (entries == 0) {
            return;
        }
        List<Key> sample = sortedSample(entries / (maxBlockKeys * 3 / 4) * SAMPLES_PER_BLOCK);
        for (int i = SAMPLES_PER_BLOCK; i < sample.size(); i += SAMPLES_PER_BLOCK) {
            blocks.add(new Block(sample.get(i).bytes()));
        }
        for (int leaf = index.nextLeaf(0);
                leaf < KeyIndex.LEAVES;
                leaf = index.nextLeaf(leaf + 1)) {
            for (Slot slot : index.bucket(leaf).slots()) {
                if (slot.tombstone() == ofTombstones) {
                    blocks.get(blockOf(slot.key().bytes())).add(slot);
                }
            }
        }
    }

    private List<Key> sortedSample(long size) {
        List<Key> sample = new ArrayList<>();
        for (int leaf = index.nextLeaf(0);
                leaf < KeyIndex.LEAVES && sample.size() < size;
                leaf = index.nextLeaf(leaf + 1)) {
            for (Slot slot : index.bucket(leaf).slots()) {
                if (slot.tombstone() == ofTombstones) {
                    sample.add(slot.key());
                }
            }
        }
        sample.sort(Comparator.naturalOrder());
        return sample;
    }

    /** Returns the size of the arrays, with their unused parts. */
    long allocatedBytes() {
        long bytes = 0;
        for (Block block : blocks) {
            bytes += block.start.length + (long) Integer.BYTES * block.shortTokens.length;
        }
        return bytes;
    }

    // ---- changes

    /** Adds the key of an entry. The index must have this entry already. */
    void add(Slot slot) {
        int at = blockOf(slot.key().bytes());
        blocks.get(at).add(slot);
        if (blocks.get(at).count > maxBlockKeys) {
            split(at);
        }
    }

    /** Records that the new value of a key expires later than its previous one, or never. */
    void prolong(Slot slot) {
        blocks.get(blockOf(slot.key().bytes())).prolong(slot.deadSinceMillis());
    }

    void remove(Slot slot) {
        int at = blockOf(slot.key().bytes());
        blocks.get(at).remove(slot.shortToken());
        joinIfSmall(at + 1);
        joinIfSmall(at);
    }

    private void split(int at) {
        List<Slot> slots = entriesOf(at);
        List<Key> keys = slots.stream().map(Slot::key).sorted().toList();
        Block lower = new Block(blocks.get(at).start);
        Block upper = new Block(keys.get(keys.size() / 2).bytes());
        blocks.set(at, lower);
        blocks.add(at + 1, upper);
        slots.forEach(slot -> (slot.compareKey(upper.start) < 0 ? lower : upper).add(slot));
    }

    /** Joins a block to the previous one if they fill at most half a block together. */
    private void joinIfSmall(int at) {
        if (at > 0
                && at < blocks.size()
                && blocks.get(at - 1).count + blocks.get(at).count <= maxBlockKeys / 2) {
            blocks.get(at - 1).addAll(blocks.remove(at));
        }
    }

    // ---- searches

    /**
     * Returns the beginning of a range, or with {@code reverse} its end, that has at most one block
     * with unexpired values.
     */
    KeyRange firstPart(KeyRange range, boolean reverse, long nowMillis) {
        int first = blockOf(range.start());
        int last = lastBlockOf(range);
        for (int passed = 0; passed < last - first; passed++) {
            int at = reverse ? last - passed : first + passed;
            if (blocks.get(at).deadSinceMillis > nowMillis) {
                return reverse
                        ? range.from(blocks.get(at).start)
                        : range.before(blocks.get(at + 1).start);
            }
        }
        return range;
    }

    /** Returns the entries of a range that have an unexpired value, in no order. */
    List<Slot> alive(KeyRange range, long nowMillis) {
        List<Slot> alive = new ArrayList<>();
        int last = lastBlockOf(range);
        for (int at = blockOf(range.start()); at <= last; at++) {
            Block block = blocks.get(at);
            if (block.deadSinceMillis > nowMillis) {
                List<Slot> slots;
                if (block.sorted) {
                    slots = searchSorted(at, range);
                } else {
                    slots = entriesOf(at);
                    index.entriesVisited += block.count;
                }
                if (slots.size() == block.count) {
                    // The value that expires last may be gone, so the time is determined anew.
                    block.deadSinceMillis = Long.MIN_VALUE;
                }
                boolean needsAll = true;
                for (Slot slot : slots) {
                    block.prolong(slot.deadSinceMillis());
                    if (!slot.isIn(range)) {
                        needsAll = false;
                    } else if (slot.deadSinceMillis() > nowMillis) {
                        alive.add(slot);
                    }
                }
                if (!needsAll) {
                    block.sort(slots);
                }
            }
        }
        return alive;
    }

    /** Returns the entries of a sorted block that are in a range. */
    private List<Slot> searchSorted(int at, KeyRange range) {
        Block block = blocks.get(at);
        KeyRange bounds = boundsOf(at);
        int low = 0;
        int high = block.count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entryOf(block.shortTokens[middle], bounds).compareKey(range.start()) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        List<Slot> slots = new ArrayList<>();
        for (int i = low; i < block.count; i++) {
            Slot slot = entryOf(block.shortTokens[i], bounds);
            if (!slot.isIn(range)) {
                break;
            }
            slots.add(slot);
        }
        return slots;
    }

    /** Returns the entry of a sorted block that has this short token. */
    private Slot entryOf(int shortToken, KeyRange bounds) {
        index.entriesVisited++;
        List<Slot> slots = new ArrayList<>(1);
        index.findByShortToken(shortToken, slots);
        keepThoseOfTheBlock(slots, bounds);
        return slots.getFirst();
    }

    /** Returns the entries of a block that is not sorted. */
    private List<Slot> entriesOf(int at) {
        Block block = blocks.get(at);
        int[] shortTokens = block.shortTokens;
        Arrays.sort(shortTokens, 0, block.count);
        List<Slot> slots = new ArrayList<>(block.count);
        for (int i = 0; i < block.count; i++) {
            if (i == 0 || shortTokens[i] != shortTokens[i - 1]) {
                index.findByShortToken(shortTokens[i], slots);
            }
        }
        keepThoseOfTheBlock(slots, boundsOf(at));
        RuntimeAssertions.check(slots.size() == block.count, "the index has the keys of a block");
        return slots;
    }

    /** Removes the entries of other blocks, whose keys can have the same short token. */
    private void keepThoseOfTheBlock(List<Slot> slots, KeyRange bounds) {
        slots.removeIf(slot -> slot.tombstone() != ofTombstones || !slot.isIn(bounds));
    }

    private KeyRange boundsOf(int at) {
        return new KeyRange(
                blocks.get(at).start, at + 1 < blocks.size() ? blocks.get(at + 1).start : null);
    }

    /** Returns the number of the block to which a key or a bound belongs. */
    private int blockOf(byte[] key) {
        int low = 0;
        int high = blocks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (Bytes.compare(blocks.get(middle).start, key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private int lastBlockOf(KeyRange range) {
        byte[] end = range.end();
        if (end == null) {
            return blocks.size() - 1;
        }
        int at = blockOf(end);
        return Arrays.equals(blocks.get(at).start, end) ? at - 1 : at;
    }

    private static final class Block {

        final byte[] start;
        int[] shortTokens = {};
        int count;

        /** Whether the short tokens are in the order of their keys, and each leads to one key. */
        boolean sorted;

        /** By this time, all values of the block have expired, so a search can skip it. */
        long deadSinceMillis = Long.MIN_VALUE;

        Block(byte[] start) {
            this.start = start;
        }

        void add(Slot slot) {
            if (count == shortTokens.length) {
                shortTokens = Arrays.copyOf(shortTokens, count + GROWTH);
            }
            shortTokens[count++] = slot.shortToken();
            sorted = false;
            prolong(slot.deadSinceMillis());
        }

        void addAll(Block other) {
            shortTokens = Arrays.copyOf(shortTokens, count + other.count);
            System.arraycopy(other.shortTokens, 0, shortTokens, count, other.count);
            count += other.count;
            sorted = false;
            prolong(other.deadSinceMillis);
        }

        /** Sorts the block, given all its entries. */
        void sort(List<Slot> slots) {
            Map<Key, Integer> byKey = new TreeMap<>();
            slots.forEach(slot -> byKey.put(slot.key(), slot.shortToken()));
            int at = 0;
            for (int shortToken : byKey.values()) {
                shortTokens[at++] = shortToken;
            }
            sorted = new HashSet<>(byKey.values()).size() == count;
        }

        void prolong(long untilMillis) {
            deadSinceMillis = Math.max(deadSinceMillis, untilMillis);
        }

        void remove(int shortToken) {
            int at = count - 1;
            while (shortTokens[at] != shortToken) {
                at--;
            }
            shortTokens[at] = shortTokens[--count];
            sorted = false;
            if (shortTokens.length > count + GROWTH) {
                shortTokens = Arrays.copyOf(shortTokens, count);
            }
        }
    }
}
