package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogOptions;

/**
 * The settings of a store.
 *
 * @param cluster the name of the cluster. The data directory must belong to this cluster and node
 * @param indexBytes the maximum memory for all keys together, those of hints included
 * @param minFreeDiskBytes with no more free space than this, the disk is nearly full; 0 if this is
 *     not checked
 * @param maxBlockKeys the number of keys above which a block of the {@code KeyOrder} is split
 */
public record StoreOptions(
        String cluster,
        NodeId node,
        LogOptions log,
        long indexBytes,
        long minFreeDiskBytes,
        Maintenance maintenance,
        int maxBlockKeys) {

    /** The directory of the store in the data folder. */
    public static final String DIRECTORY = "kv";

    /** Two segments: a compaction on a full disk copies into one, and deletes use the other. */
    private static final long RESERVE_BYTES = 64 << 20;

    /**
     * The value of {@code indexBytes} that stands for no limit. It is less than {@link
     * Long#MAX_VALUE}, so that adding the share by which deletes may exceed the limit does not
     * overflow.
     */
    public static final long UNLIMITED_INDEX_BYTES = Long.MAX_VALUE / 2;

    /** Bounds the part of the log that a start has to replay. */
    private static final long SNAPSHOT_BYTES = 64 << 20;

    /** Four segments. Compacting a smaller log would copy much and free little. */
    private static final long COMPACT_BYTES = 128 << 20;

    /** The check is cheap, and the log grows by only a few segments in this time. */
    private static final long MAINTENANCE_MILLIS = 5_000;

    /**
     * The default of {@code maxBlockKeys}. Larger blocks would slow down lists, which read a
     * changed block as a whole, and smaller blocks would take more memory.
     */
    private static final int MAX_BLOCK_KEYS = 128;

    /**
     * When a snapshot of the index is written, and when the log is compacted.
     *
     * @param snapshotBytes a snapshot is written when the log has grown by so many bytes
     * @param snapshotMillis a snapshot is also written after this time, if the log has grown at all
     * @param compactBytes a log that is smaller than this is compacted only if the disk is full, or
     *     if no record in the log is needed
     * @param everyMillis how often these conditions are checked
     */
    public record Maintenance(
            long snapshotBytes, long snapshotMillis, long compactBytes, long everyMillis) {}

    public static StoreOptions defaults(String cluster, NodeId node) {
        return new StoreOptions(
                cluster,
                node,
                LogOptions.defaults(DIRECTORY, CellRecord.VERSION).withReserve(RESERVE_BYTES),
                UNLIMITED_INDEX_BYTES,
                /* minFreeDiskBytes= */ 0,
                new Maintenance(
                        SNAPSHOT_BYTES,
                        /* snapshotMillis= */ Long.MAX_VALUE,
                        COMPACT_BYTES,
                        MAINTENANCE_MILLIS),
                MAX_BLOCK_KEYS);
    }

    public StoreOptions withLog(LogOptions options) {
        return new StoreOptions(
                cluster, node, options, indexBytes, minFreeDiskBytes, maintenance, maxBlockKeys);
    }

    public StoreOptions withIndexBytes(long bytes) {
        return new StoreOptions(
                cluster, node, log, bytes, minFreeDiskBytes, maintenance, maxBlockKeys);
    }

    public StoreOptions withMinFreeDiskBytes(long bytes) {
        return new StoreOptions(cluster, node, log, indexBytes, bytes, maintenance, maxBlockKeys);
    }

    public StoreOptions withMaintenance(Maintenance other) {
        return new StoreOptions(
                cluster, node, log, indexBytes, minFreeDiskBytes, other, maxBlockKeys);
    }

    public StoreOptions withMaxBlockKeys(int keys) {
        return new StoreOptions(
                cluster, node, log, indexBytes, minFreeDiskBytes, maintenance, keys);
    }

    /** Returns these options with a snapshot after each interval in which something was written. */
    public StoreOptions withSnapshotEvery(long millis) {
        long checkMillis = Math.min(maintenance.everyMillis, millis);
        return withMaintenance(
                new Maintenance(
                        maintenance.snapshotBytes, millis, maintenance.compactBytes, checkMillis));
    }
}
