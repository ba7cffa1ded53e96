package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The leaves of the Merkle tree that may lack a key because of damaged records, and the part of the
 * log whose records are still reliable.
 *
 * <p>The records of a key lie in the log in the order of their versions. So a record after the
 * damage is newer than all damaged records of its key.
 *
 * <p>This is not true of a record that was written after the damage was found. Example: version 2
 * of a key is lost, and then a late hint adds version 1 to the log. So records that were written
 * after the damage was found are not reliable either, until {@link #clear} is called for their
 * leaf.
 */
public final class DamagedLeafTracker {

    static final int MAGIC = 0x4d444447; // MDDG

    private BitSet leaves = new BitSet();
    private long reliableFrom;
    private long reliableTo = Long.MAX_VALUE;

    /** Returns a map with all leaves, for a node that no longer knows which are damaged. */
    static DamagedLeafTracker ofUnknown() {
        DamagedLeafTracker all = new DamagedLeafTracker();
        all.addUnknown(Long.MAX_VALUE, 0);
        return all;
    }

    public static ChecksummedFile file(Disk disk, String directory) {
        return new ChecksummedFile(disk, directory, "damage", MAGIC);
    }

    BitSet leaves() {
        return (BitSet) leaves.clone();
    }

    public int count() {
        return leaves.cardinality();
    }

    /**
     * Whether an entry is damaged, or outdated because a newer record of its key is lost. Siblings
     * may also lack the values of a damaged record that they have replaced.
     */
    boolean isUnreliable(Slot entry) {
        long position = entry.position();
        boolean reliable = position >= reliableFrom && position < reliableTo && !entry.siblings();
        return entry.damaged() || (leaves.get(KeyIndex.leafOf(entry.token())) && !reliable);
    }

    /** Whether the record of a key may be lost if {@code leaf} has no entry for the key. */
    boolean mayLackKeys(int leaf) {
        boolean unknown = reliableFrom > 0 || reliableTo != Long.MAX_VALUE;
        return unknown && leaves.get(leaf);
    }

    /**
     * Marks a leaf because the record of one of its index entries is damaged. The entry itself is
     * marked by {@link KeyIndex#markDamaged}.
     */
    void addLeaf(int leaf) {
        leaves.set(leaf);
    }

    /**
     * Marks all leaves, because records of unknown keys before {@code damageEnd} are lost. Records
     * from there to {@code logEnd} are reliable.
     */
    void addUnknown(long damageEnd, long logEnd) {
        leaves.set(0, KeyIndex.LEAVES);
        reliableFrom = Math.max(reliableFrom, damageEnd);
        reliableTo = Math.min(reliableTo, logEnd);
    }

    boolean clear(int leaf) {
        boolean wasDamaged = leaves.get(leaf);
        leaves.clear(leaf);
        if (leaves.isEmpty()) {
            reliableFrom = 0;
            reliableTo = Long.MAX_VALUE;
        }
        return wasDamaged;
    }

    byte[] encode() {
        byte[] bits = leaves.toByteArray();
        return ByteBuffer.allocate(16 + bits.length)
                .putLong(reliableFrom)
                .putLong(reliableTo)
                .put(bits)
                .array();
    }

    public static @Nullable DamagedLeafTracker decode(byte[] body) {
        if (body.length < 16 || body.length > 16 + KeyIndex.LEAVES / Byte.SIZE) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        DamagedLeafTracker tracker = new DamagedLeafTracker();
        tracker.reliableFrom = in.getLong();
        tracker.reliableTo = in.getLong();
        tracker.leaves = BitSet.valueOf(Arrays.copyOfRange(body, in.position(), body.length));
        return tracker;
    }
}
