package dev.minidynamo.store.storage;

import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.storage.index.IndexMemoryBudget;

/**
 * The memory and the disk space of a store, and the part of them that <b>dead entries</b> take:
 * tombstones and expired values.
 *
 * @param indexBytes the memory that all keys take, those of hints included
 * @param recordBytes the size of the log records that the index points at
 */
public record SpaceUsage(
        long indexBytes,
        long maxIndexBytes,
        long deadIndexBytes,
        long recordBytes,
        long deadRecordBytes,
        boolean diskNearlyFull) {

    /**
     * The share of the memory for keys, or of the log records, above which the cost of dead entries
     * is high. With the smallest default heap, a quarter of the memory is about 300,000 short keys.
     */
    private static final double MAX_CHEAP_SHARE = 0.25;

    /**
     * The size, two segments, up to which dead records do not make the cost high, even if the log
     * has nothing else.
     */
    private static final long MAX_CHEAP_RECORD_BYTES = 64 << 20;

    public DeadEntryCost deadEntryCost() {
        boolean high =
                diskNearlyFull
                        || IndexMemoryBudget.isNearlyFull(indexBytes, maxIndexBytes)
                        || deadIndexBytes > MAX_CHEAP_SHARE * maxIndexBytes
                        || (deadRecordBytes > MAX_CHEAP_RECORD_BYTES
                                && deadRecordBytes > MAX_CHEAP_SHARE * recordBytes);
        return high ? DeadEntryCost.HIGH : DeadEntryCost.LOW;
    }
}
