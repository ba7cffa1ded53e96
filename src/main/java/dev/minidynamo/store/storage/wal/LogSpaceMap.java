package dev.minidynamo.store.storage.wal;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Where the live records, the snapshot's mark and the unsynced records lie in a log. All offsets
 * count the bytes of records from the beginning of the oldest segment.
 *
 * @param syncedBytes the offset up to which the log is synced
 * @param snapshotBytes the offset up to which a snapshot covers the log; null if there is none
 * @param replayRecords the number of records that a start would replay
 * @param sliceBytes the size of a slice, a power of two
 * @param liveBytes the bytes of live records in each slice
 */
public record LogSpaceMap(
        long bytes,
        long records,
        long liveRecords,
        long syncedBytes,
        long unsyncedRecords,
        @Nullable Long snapshotBytes,
        long replayRecords,
        long sliceBytes,
        List<Long> liveBytes) {

    /** Enough for a small chart, while the status stays short for any size of log. */
    public static final int MAX_SLICES = 32;

    /** The size of the smallest slice, which is about that of a record with a short value. */
    public static final long MIN_SLICE_BYTES = 64;
}
