package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.storage.SpaceUsage;
import dev.minidynamo.store.storage.StoreUpkeep;
import dev.minidynamo.store.storage.WalStore;

/**
 * Says what takes the space of a full node, and what helps. Each text continues a sentence such as
 * "the disk is full".
 *
 * @param obstacle the reason why dead entries cannot be removed early, or empty
 * @param removalFreesDisk whether a full disk would take writes again without its dead entries
 * @param missingDiskBytes how much space a full disk needs at most
 */
public record SpaceAdvice(
        SpaceUsage space, String obstacle, boolean removalFreesDisk, long missingDiskBytes) {

    /** The removal of a smaller share is not worth waiting for. */
    private static final long MIN_DEAD_PERCENT = 5;

    private static final long MIB = 1 << 20;

    public static SpaceAdvice of(WalStore store, TombstoneReaper reaper) {
        String obstacle = reaper.obstacle();
        StoreUpkeep upkeep = store.upkeep();
        return new SpaceAdvice(
                upkeep.space(), obstacle, upkeep.wouldRemovalFreeDisk(), upkeep.missingDiskBytes());
    }

    public String forMemory() {
        boolean helps = space.indexBytes() - space.deadIndexBytes() < space.maxIndexBytes();
        return advice(
                helps ? space.deadIndexBytes() : 0,
                space.indexBytes(),
                "it",
                "increase the setting heap (-Xmx if you start the node with --id)");
    }

    public String forDisk() {
        return advice(
                removalFreesDisk ? space.deadRecordBytes() : 0,
                space.recordBytes(),
                "the data",
                "free at least "
                        + ((missingDiskBytes + MIB - 1) / MIB)
                        + " MiB on the disk or in your disk quota");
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
