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

    private static final long DAY_MILLIS = 86_400_000;

    /**
     * Returns options with these values, and with the defaults for all other settings. Tombstones
     * are kept for ten days, as in Cassandra.
     */
    public static AntiEntropyOptions of(boolean on, long everyMillis, int maxKeys) {
        return new AntiEntropyOptions(
                on, everyMillis, maxKeys, 20_000, 1_000, 2_000, 10 * DAY_MILLIS, 60_000);
    }
}
