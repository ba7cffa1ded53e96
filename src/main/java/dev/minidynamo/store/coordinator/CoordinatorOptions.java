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

    /** Longer than a slow sync or a pause for garbage collection, but within a usual timeout. */
    private static final long FALLBACK_AFTER_MILLIS = 400;

    /** Clocks that are synchronised by NTP stay well within this. */
    public static final long MAX_DRIFT_MILLIS = 500;

    /** A write to healthy replicas is complete long before this. */
    private static final long YOUNG_MILLIS = 1_000;

    /** The longest time for which a client can wait for its answer. */
    public static final int MAX_TIMEOUT_MILLIS = 60_000;

    /** After the answer to the client, hints and repairs may take another timeout. */
    public static final long MAX_OPERATION_MILLIS = 2L * MAX_TIMEOUT_MILLIS;

    /** Returns the default limits. */
    public static CoordinatorOptions of(long maxInFlightBytes) {
        return new CoordinatorOptions(
                FALLBACK_AFTER_MILLIS,
                MAX_DRIFT_MILLIS,
                maxInFlightBytes,
                YOUNG_MILLIS,
                MAX_OPERATION_MILLIS,
                SiblingLimits.DEFAULT,
                /* maxLargeReadBytes= */ maxInFlightBytes);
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
