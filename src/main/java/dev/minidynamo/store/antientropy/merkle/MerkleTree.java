package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.IndexChangeListener;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The Merkle tree over everything that a node holds (Dynamo, SOSP 2007, §4.7; Merkle, CRYPTO 1987).
 * Each change updates it, so it is never rebuilt.
 *
 * <p>The hash of a leaf is the exclusive or of the hashes of its entries, so the cost of an update
 * does not depend on the number of entries. Four leaves form a partition, 128 partitions a group,
 * and 128 groups the root.
 *
 * <p>Two nodes compare only the partitions that both own. So the hashes of groups and of the root
 * differ from peer to peer, and are computed when they are needed.
 */
public final class MerkleTree implements IndexChangeListener {

    /** The number of upper bits of a token that identify its leaf. */
    public static final int LEAF_BITS = 16;

    public static final int LEAVES = 1 << LEAF_BITS;
    public static final int LEAVES_PER_PARTITION = LEAVES / Ring.PARTITIONS;

    static final int ROOT_LEVEL = 0;

    static final int PARTITION_LEVEL = 2;
    public static final int LEAF_LEVEL = 3;
    private static final BitSet NONE = new BitSet();
    private static final int[] WIDTHS = {1, 128, Ring.PARTITIONS, LEAVES};

    private final NodeId self;
    private final long[] leaves = new long[LEAVES];
    private final long[] partitions = new long[Ring.PARTITIONS];
    private final int[] entries = new int[Ring.PARTITIONS];

    /** The partitions that have entries. The hash of a group without any of them is 0. */
    private final BitSet filled = new BitSet(Ring.PARTITIONS);

    /** For each node, the partitions that both it and this node own. */
    private final Map<NodeId, BitSet> shared = new HashMap<>();

    private BitSet owned = NONE;
    private long notOwned;

    public MerkleTree(NodeId self, Ring ring) {
        this.self = self;
        updateOwnership(ring);
    }

    public void updateOwnership(Ring ring) {
        owned = ring.ownedBy(self);
        shared.clear();
        ring.nodes()
                .forEach(node -> shared.put(node, PartitionSets.and(owned, ring.ownedBy(node))));
        notOwned = partitionsNotOwned().stream().mapToLong(p -> entries[p]).sum();
    }

    @Override
    public void changed(int leaf, long hashBefore, long hashAfter) {
        int partition = leaf / LEAVES_PER_PARTITION;
        partitions[partition] ^= mix(leaves[leaf], leaf);
        leaves[leaf] ^= hashBefore ^ hashAfter;
        partitions[partition] ^= mix(leaves[leaf], leaf);
        int added = (hashAfter == 0 ? 0 : 1) - (hashBefore == 0 ? 0 : 1);
        entries[partition] += added;
        notOwned += owned.get(partition) ? 0 : added;
        filled.set(partition, entries[partition] > 0);
    }

    /**
     * Returns the hash of a tree node over the partitions that this node and {@code peer} both own;
     * 0 if this node has no entries in them.
     *
     * @throws IllegalArgumentException if there is no such tree node or no such peer
     */
    public long hash(int level, int index, NodeId peer) {
        BitSet both = shared.get(peer);
        if (both == null || index < 0 || index >= width(level)) {
            throw new IllegalArgumentException(
                    "the hash tree has no node " + index + " at level " + level + " for " + peer);
        }
        return hash(level, index, both);
    }

    private long hash(int level, int index, BitSet within) {
        if (level == LEAF_LEVEL) {
            return within.get(index / LEAVES_PER_PARTITION) ? leaves[index] : 0;
        }
        if (level == PARTITION_LEVEL) {
            return within.get(index) ? partitions[index] : 0;
        }
        if (!isAnyBelow(level, index, filled)) {
            return 0;
        }
        long hash = 0;
        int children = WIDTHS[level + 1] / WIDTHS[level];
        for (int child = index * children; child < (index + 1) * children; child++) {
            hash ^= mix(hash(level + 1, child, within), child);
        }
        return hash;
    }

    public static int width(int level) {
        if (level < ROOT_LEVEL || level > LEAF_LEVEL) {
            throw new IllegalArgumentException("the hash tree has no level " + level);
        }
        return WIDTHS[level];
    }

    /** Returns the first partition below a tree node, or the partition of a leaf. */
    static int firstPartition(int level, int index) {
        return (int) ((long) index * Ring.PARTITIONS / width(level));
    }

    /** Returns the number of the last partition below a tree node, plus one. */
    static int endPartition(int level, int index) {
        return Math.max(firstPartition(level, index) + 1, firstPartition(level, index + 1));
    }

    /** Whether one of these partitions is below a tree node, or contains it if it is a leaf. */
    public static boolean isAnyBelow(int level, int index, BitSet partitions) {
        int first = partitions.nextSetBit(firstPartition(level, index));
        return first >= 0 && first < endPartition(level, index);
    }

    /** Mixes a hash with its position, using the finaliser of MurmurHash3; 0 stays 0. */
    private static long mix(long hash, int place) {
        if (hash == 0) {
            return 0;
        }
        long h = hash + (place + 1) * 0x9e3779b97f4a7c15L;
        h = (h ^ (h >>> 33)) * 0xff51afd7ed558ccdL;
        h = (h ^ (h >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return h ^ (h >>> 33);
    }

    /** Returns the partitions that both nodes own. The caller must not modify the set. */
    public BitSet shared(NodeId node) {
        return shared.getOrDefault(node, NONE);
    }

    /**
     * Returns the partitions that this node owns. The caller must not modify the set. It does not
     * change: a change of the ring creates a new set.
     */
    public BitSet owned() {
        return owned;
    }

    /** Returns the partitions in which this node has entries although it does not own them. */
    public BitSet partitionsNotOwned() {
        return PartitionSets.without(filled, owned);
    }

    /** Returns the number of entries in partitions that this node does not own. */
    public long notOwned() {
        return notOwned;
    }

    public static int leafOf(long token) {
        return (int) (token >>> (Long.SIZE - LEAF_BITS));
    }
}
