package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.protocol.Reply;

import java.util.ArrayList;
import java.util.List;

/**
 * The memory that all indexes of a node take together, those of its hints included, and the limit
 * for this memory.
 *
 * <p>Every key is in memory. Without a limit, a node with too many keys would run out of memory and
 * stop, and would do so again after each start. When the limit is reached, the node refuses new
 * keys. Deletes may exceed the limit by an eighth.
 */
public final class IndexMemoryBudget {

    public static final Reply FULL =
            new Reply.Refused(Reply.Reason.DISK_FULL, "the memory for keys is full");

    private final long maxBytes;
    private final List<KeyIndex> indexes = new ArrayList<>();

    public IndexMemoryBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    public void register(KeyIndex index) {
        indexes.add(index);
    }

    public void unregister(KeyIndex index) {
        indexes.remove(index);
    }

    public long bytes() {
        long bytes = 0;
        for (KeyIndex index : indexes) {
            bytes += index.bytes();
        }
        return bytes;
    }

    /** Returns the part of {@link #bytes} that tombstones and expired values take. */
    public long deadBytes(long wallMillis) {
        return indexes.stream().mapToLong(index -> index.bytesOf(index.dead(wallMillis))).sum();
    }

    /**
     * Whether more than nine tenths of the memory are in use. The rest is meant for new keys, so
     * the node then gives up the hints that it can do without.
     */
    public boolean isNeededForKeys() {
        return bytes() > maxBytes / 10 * 9;
    }

    public long maxBytes() {
        return maxBytes;
    }

    public static boolean isNearlyFull(long bytes, long maxBytes) {
        return bytes > maxBytes / 5 * 4;
    }

    /**
     * Whether the memory has no room for a new key.
     *
     * @param urgent whether the key comes with a delete
     */
    public boolean isFull(boolean urgent) {
        return bytes() >= (urgent ? maxBytes + maxBytes / 8 : maxBytes);
    }
}
