package dev.minidynamo.store.hints;

import dev.minidynamo.store.storage.wal.SyncMode;

/**
 * The limits of the hints for one target.
 *
 * @param maxBytesPerTarget the maximum size of all hints. Further hints are refused and counted
 * @param maxHintsPerTarget the maximum number of hints. Each takes about 80 bytes of memory
 * @param maxAgeMillis the maximum age of a write whose hint is delivered
 * @param sync when hints are synced to disk, and so count as stored
 */
public record HintOptions(
        long maxBytesPerTarget,
        int maxHintsPerTarget,
        long maxAgeMillis,
        SyncMode sync,
        int segmentBytes) {

    /** Bounds the disk space that one dead node can take on each of the others. */
    private static final long MAX_BYTES_PER_TARGET = 256L << 20;

    /** Bounds the memory for one dead node to about 16 MB. */
    private static final int MAX_HINTS_PER_TARGET = 200_000;

    /** Three hours, as in Cassandra. After a longer outage, anti-entropy repairs the target. */
    private static final long MAX_AGE_MILLIS = 3 * 3_600_000L;

    /** Smaller than a segment of the store, so that delivered hints soon free their disk space. */
    private static final int SEGMENT_BYTES = 4 << 20;

    /**
     * Returns the default limits. If hints are not enabled, none is stored, but each is counted.
     */
    public static HintOptions of(boolean enabled, SyncMode sync) {
        long maxBytes = enabled ? MAX_BYTES_PER_TARGET : 0;
        return new HintOptions(maxBytes, MAX_HINTS_PER_TARGET, MAX_AGE_MILLIS, sync, SEGMENT_BYTES);
    }

    /** Whether hints are switched off. */
    public boolean off() {
        return maxBytesPerTarget == 0;
    }
}
