package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.SiblingLimits;

/**
 * The limits of the coordinator.
 *
 * @param fallbackAfterMillis how long an owner may be silent before a write is also sent to another
 *     node
 * @param maxDriftMillis how far this node's clock may be ahead of the majority's. Beyond this
 *     limit, the node assigns no versions to writes
 * @param youngMillis the minimum age of a version that a read repairs in the background. The write
 *     of a younger version may still be under way
 * @param maxOperationMillis the maximum age of a request that may still send cells. Example: a
 *     laptop sleeps for two weeks in the middle of a write. Meanwhile the key is deleted, and later
 *     the tombstone is removed. If the laptop then sent the write, the deleted value would come
 *     back (P7).
 * @param maxLargeReadBytes the maximum size of the large values that this node reads at once
 */
public record CoordinatorOptions(
        long fallbackAfterMillis,
        long maxDriftMillis,
        long maxInFlightBytes,
        long youngMillis,
        long maxOperationMillis,
        SiblingLimits siblingLimits,
        long maxLargeReadBytes) {

    /**
     * Returns the default limits. A client waits for at most a minute. After that, hints and
     * repairs may take the coordinator another minute. So the maximum age of a request is two
     * minutes.
     */
    public static CoordinatorOptions of(long maxInFlightBytes) {
        return new CoordinatorOptions(
                400,
                500,
                maxInFlightBytes,
                1_000,
                120_000,
                SiblingLimits.DEFAULT,
                maxInFlightBytes);
    }

    public CoordinatorOptions withMaxLargeReadBytes(long bytes) {
        return new CoordinatorOptions(
                fallbackAfterMillis,
                maxDriftMillis,
                maxInFlightBytes,
                youngMillis,
                maxOperationMillis,
                siblingLimits,
                bytes);
    }
}
