package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.storage.SpaceUsage;

/**
 * Says what takes the space of a full node, and what helps. Each text continues a sentence such as
 * "the disk is full".
 *
 * @param obstacle the reason why no dead entry can be removed early, or empty
 */
public record SpaceAdvice(SpaceUsage space, String obstacle) {

    /** The removal of a smaller share is not worth waiting for. */
    private static final long MIN_DEAD_PERCENT = 5;

    public String forMemory() {
        return advice(
                space.deadIndexBytes(), space.indexBytes(), "it", "increase the setting heap");
    }

    public String forDisk() {
        return advice(space.deadRecordBytes(), space.recordBytes(), "the data", "free some space");
    }

    private String advice(long deadBytes, long bytes, String whole, String remedy) {
        long percent = 100 * deadBytes / Math.max(1, bytes);
        if (percent < MIN_DEAD_PERCENT) {
            return "; delete keys, or " + remedy;
        }
        String cause = "; deleted and expired keys take " + percent + " % of " + whole;
        return obstacle.isEmpty()
                ? cause + ", so wait about five minutes for their removal, or " + remedy
                : cause + ", and cannot be removed while " + obstacle;
    }
}
