package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;

/**
 * The settings of anti-entropy and of the removal of tombstones.
 *
 * @param enabled whether replicas are compared regularly; a node that has to catch up compares its
 *     replicas in any case
 * @param intervalMillis the time between two rounds; each compares this node with the next peer
 * @param maxKeysPerRound how many keys a round repairs before it ends; the next round with the same
 *     peer repairs the rest
 * @param maxKeysPerSecond how many keys are repaired per second with one peer, so that clients are
 *     not slowed down
 * @param youngMillis how old a difference must be before it is repaired; a younger one may be a
 *     write under way
 * @param minTombstoneAgeMillis how long a tombstone or an expired value stays in any case, so that
 *     no older write of its key is still under way (P7)
 * @param graceMillis how long a tombstone or an expired value stays if no member needs its space. A
 *     node that was down for longer has to catch up before it answers reads.
 */
public record AntiEntropyOptions(
        boolean enabled,
        long intervalMillis,
        int maxKeysPerRound,
        int maxKeysPerSecond,
        long youngMillis,
        long requestTimeoutMillis,
        long minTombstoneAgeMillis,
        long graceMillis,
        long reapPeriodMillis) {

    /** Keeps a long repair from taking the disk and the event loop away from clients. */
    private static final int MAX_KEYS_PER_SECOND = 20_000;

    /** A write to healthy replicas is complete long before this. */
    private static final long YOUNG_MILLIS = 1_000;

    /** These requests wait behind those of clients, so a busy peer gets some time. */
    private static final long REQUEST_TIMEOUT_MILLIS = 2_000;

    /**
     * The default minimum age of a tombstone, about four minutes. This is the longest time for
     * which an older write can be under way. A request may send its cell for two minutes. The cell
     * can then wait in the queue to a peer for one timeout, and the peer accepts it for one more
     * minute. In addition, the clocks of the writer and of the node that removes the tombstone may
     * both be off.
     */
    private static final long MIN_TOMBSTONE_AGE_MILLIS =
            CoordinatorOptions.MAX_OPERATION_MILLIS
                    + CoordinatorOptions.MAX_TIMEOUT_MILLIS
                    + BatchAdmissionCheck.MAX_AGE_MILLIS
                    + 2 * CoordinatorOptions.MAX_DRIFT_MILLIS;

    /** Ten days, as in Cassandra: a node can be down for a week and still keep its folder. */
    private static final long GRACE_MILLIS = 10 * 86_400_000L;

    /**
     * The time between two passes that look for tombstones to remove. It is not shorter because
     * each pass goes through the whole index, and not longer because a tombstone that has reached
     * the minimum age has to wait for the next pass.
     */
    private static final long REAP_PERIOD_MILLIS = 30_000;

    /** Returns options with the values that operators can set, and the defaults for the others. */
    public static AntiEntropyOptions of(boolean enabled, long intervalMillis, int maxKeysPerRound) {
        return new AntiEntropyOptions(
                enabled,
                intervalMillis,
                maxKeysPerRound,
                MAX_KEYS_PER_SECOND,
                YOUNG_MILLIS,
                REQUEST_TIMEOUT_MILLIS,
                MIN_TOMBSTONE_AGE_MILLIS,
                GRACE_MILLIS,
                REAP_PERIOD_MILLIS);
    }

    public AntiEntropyOptions withTombstoneAges(long minTombstoneAge, long grace) {
        return new AntiEntropyOptions(
                enabled,
                intervalMillis,
                maxKeysPerRound,
                maxKeysPerSecond,
                youngMillis,
                requestTimeoutMillis,
                minTombstoneAge,
                grace,
                reapPeriodMillis);
    }
}
