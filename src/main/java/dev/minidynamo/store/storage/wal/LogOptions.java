package dev.minidynamo.store.storage.wal;

/**
 * The settings of a log.
 *
 * @param version the format version of its records; programs that know only older versions refuse
 *     the log
 * @param segmentBytes the size at which the next segment begins; a segment must have less than 2^24
 *     records
 * @param growBytes the number of zeros by which a segment is extended before its records need the
 *     space; 0 for none
 * @param maxQueueBytes the maximum number of bytes that may wait to be written
 * @param reserveBytes the size of the {@link DiskSpaceReserve}, whose space urgent records use when
 *     the disk is full; 0 for none
 */
public record LogOptions(
        String directory,
        int version,
        SyncMode sync,
        long segmentBytes,
        long growBytes,
        long maxQueueBytes,
        long reserveBytes) {

    /**
     * The maximum number of bytes that are written and synced at once. Only a single record may be
     * larger.
     */
    public static final int MAX_BATCH_BYTES = 4 << 20;

    /** The maximum size of a record. */
    public static final int MAX_RECORD_BYTES = 8 << 20;

    /** Holds several of the largest records, and is still copied quickly by a compaction. */
    private static final long SEGMENT_BYTES = 32 << 20;

    /** One whole batch, so that few syncs have to write a new length of the file. */
    private static final long GROW_BYTES = MAX_BATCH_BYTES;

    /** Bounds the memory that writes take while the disk hangs. */
    private static final long MAX_QUEUE_BYTES = 64 << 20;

    public static LogOptions defaults(String directory, int version) {
        return new LogOptions(
                directory,
                version,
                SyncMode.ALWAYS,
                SEGMENT_BYTES,
                GROW_BYTES,
                MAX_QUEUE_BYTES,
                /* reserveBytes= */ 0);
    }

    public LogOptions withSync(SyncMode mode) {
        return new LogOptions(
                directory, version, mode, segmentBytes, growBytes, maxQueueBytes, reserveBytes);
    }

    /** Returns these options with other values of {@code segmentBytes} and {@code growBytes}. */
    public LogOptions withSegments(long bytes, long grow) {
        return new LogOptions(directory, version, sync, bytes, grow, maxQueueBytes, reserveBytes);
    }

    public LogOptions withMaxQueueBytes(long bytes) {
        return new LogOptions(
                directory, version, sync, segmentBytes, growBytes, bytes, reserveBytes);
    }

    public LogOptions withReserve(long bytes) {
        return new LogOptions(
                directory, version, sync, segmentBytes, growBytes, maxQueueBytes, bytes);
    }
}
