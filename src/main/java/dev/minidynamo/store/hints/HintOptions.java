package dev.minidynamo.store.hints;

import dev.minidynamo.store.storage.wal.SyncMode;

/**
 * The limits of the hints for one target.
 *
 * @param maxBytesPerTarget the maximum size of all hints. Further hints are refused and counted
 * @param maxHintsPerTarget the maximum number of hints. Each takes about 80 bytes of memory
 * @param maxAgeMillis the maximum age of a write whose hint is delivered. It must be shorter than
 *     the grace period of tombstones
 * @param sync when hints are synced to disk, and so count as stored
 */
public record HintOptions(
        long maxBytesPerTarget,
        int maxHintsPerTarget,
        long maxAgeMillis,
        SyncMode sync,
        int segmentBytes) {

    /**
     * Returns the default limits: 256 MiB, 200,000 hints, and three hours. If {@code kept} is
     * false, no hint is stored, but each is counted.
     */
    public static HintOptions of(boolean kept, SyncMode sync) {
        return new HintOptions(kept ? 256L << 20 : 0, 200_000, 3 * 3_600_000L, sync, 4 << 20);
    }
}
