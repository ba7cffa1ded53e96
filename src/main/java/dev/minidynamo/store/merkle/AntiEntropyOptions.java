package dev.minidynamo.store.merkle;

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
 * @param graceMillis how old a tombstone must be before it may be removed. A node that was down for
 *     longer has to catch up before it answers reads. Hints and messages are not kept for that
 *     long, so they cannot bring back a deleted value (P7).
 */
public record AntiEntropyOptions(
        boolean enabled,
        long intervalMillis,
        int maxKeysPerRound,
        int maxKeysPerSecond,
        long youngMillis,
        long requestTimeoutMillis,
        long graceMillis,
        long reapPeriodMillis) {

    /** Keeps a long repair from taking the disk and the event loop away from clients. */
    private static final int MAX_KEYS_PER_SECOND = 20_000;

    /** A write to healthy replicas is complete long before this. */
    private static final long YOUNG_MILLIS = 1_000;

    /** These requests wait behind those of clients, so a busy peer gets some time. */
    private static final long REQUEST_TIMEOUT_MILLIS = 2_000;

    /** Ten days, as in Cassandra: a node can be down for a week and still keep its folder. */
    private static final long GRACE_MILLIS = 10 * 86_400_000L;

    /** Each pass goes through the whole index, and the grace makes haste pointless. */
    private static final long REAP_PERIOD_MILLIS = 60_000;

    /** Returns options with the values that operators can set, and the defaults for the others. */
    public static AntiEntropyOptions of(boolean enabled, long intervalMillis, int maxKeysPerRound) {
        return new AntiEntropyOptions(
                enabled,
                intervalMillis,
                maxKeysPerRound,
                MAX_KEYS_PER_SECOND,
                YOUNG_MILLIS,
                REQUEST_TIMEOUT_MILLIS,
                GRACE_MILLIS,
                REAP_PERIOD_MILLIS);
    }
}
