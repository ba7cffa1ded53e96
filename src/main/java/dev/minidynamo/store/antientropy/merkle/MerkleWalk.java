package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.LeafEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.store.version.LastWriteWinsRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Compares some partitions with a peer, from the roots of the two Merkle trees down to the entries
 * that differ.
 *
 * <p>This class sends nothing. The caller sends each {@link #next} request, and passes the reply to
 * {@link #onReply}. The walk goes down to the entries of a few partitions before it continues with
 * other partitions, so that differences are repaired early.
 */
public final class MerkleWalk {

    /** The number of tree nodes of each level whose children are requested at once. */
    private static final int[] MAX_PARENTS_PER_REQUEST = {1, 8, 64};

    /** The timestamp of a {@link #mark} if its sender may have lost keys of the partition. */
    private static final long INCOMPLETE = 1;

    /** The timestamp of a {@link #mark} if its sender has lost nothing of the partition. */
    private static final long COMPLETE = 2;

    /** What one reply has shown. */
    static final class Differences {

        /** The partitions of which all differences are known now. */
        final BitSet partitions;

        /** Those for which the peer may answer. */
        final BitSet answeredFor;

        /** Those of which the peer has lost nothing that it stored as an owner. */
        final BitSet intact;

        /** The entries of the peer that this node lacks, or of which it may have older versions. */
        final List<LeafEntry> newer = new ArrayList<>();

        /** The tokens of the entries that this node has and the peer lacks. */
        final Set<Long> missing = new HashSet<>();

        /** The tokens of this node's entries that the peer lacks, or has with another hash. */
        final Set<Long> unmatched = new TreeSet<>();

        /** The number of the peer's entries that differ from this node's. */
        int count;

        /** A peer may answer for the partitions that it owns, unless it sends a {@link #mark}. */
        private Differences(BitSet partitions, BitSet shared) {
            this.partitions = partitions;
            this.answeredFor = PartitionSets.and(partitions, shared);
            this.intact = PartitionSets.and(partitions, shared);
        }

        /**
         * Compares an entry of the peer with the entries that this node has for the same token. If
         * this node has several, they belong to different keys. Keys with the same token are
         * fetched together.
         */
        private void compare(List<MerkleLeafEntry> local, LeafEntry remote) {
            missing.remove(remote.token());
            if (local.stream().noneMatch(entry -> entry.hash() == remote.hash())) {
                count++;
                if (!local.isEmpty()) {
                    unmatched.add(remote.token());
                }
                if (local.isEmpty() || local.stream().anyMatch(held -> mayReplace(remote, held))) {
                    newer.add(remote);
                }
            }
        }

        private static boolean mayReplace(LeafEntry remote, MerkleLeafEntry held) {
            return held.siblings()
                    || LastWriteWinsRule.mayReplace(remote.timestamp(), held.timestamp());
        }
    }

    private final NodeId peer;
    private final MerkleTree tree;
    private final IntFunction<List<MerkleLeafEntry>> ownEntries;

    /** The partitions that both nodes own. Hashes cover only these. */
    private final BitSet hashed;

    /** The other partitions, which the peer owned on an earlier ring, until they are listed. */
    private final BitSet unlisted;

    /** Tree nodes that differ and whose children have yet to be compared, by level. */
    private final List<Deque<Integer>> differing =
            List.of(new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>());

    /** The level and the indexes of the hashes that were requested last; -1 before the root. */
    private int level = -1;

    private final List<Integer> asked = new ArrayList<>();

    /** The leaves whose entries are compared next. */
    private final List<Integer> leaves = new ArrayList<>();

    /** Prepares a walk; {@code ownEntries} returns this node's entries of a leaf. */
    public MerkleWalk(
            MerkleTree tree,
            NodeId peer,
            IntFunction<List<MerkleLeafEntry>> ownEntries,
            BitSet wanted) {
        this.tree = tree;
        this.peer = peer;
        this.ownEntries = ownEntries;
        this.hashed = PartitionSets.and(wanted, tree.shared(peer));
        this.unlisted = PartitionSets.without(wanted, hashed);
    }

    /**
     * Returns the next request, or null at the end. The request is for the entries of leaves, or
     * else for the children of the deepest tree nodes that differ.
     */
    @Nullable Request next() {
        for (int i = 0;
                i < MAX_PARENTS_PER_REQUEST[MerkleTree.PARTITION_LEVEL] && !unlisted.isEmpty();
                i++) {
            int partition = unlisted.nextSetBit(0);
            unlisted.clear(partition);
            for (int leaf = 0; leaf < MerkleTree.LEAVES_PER_PARTITION; leaf++) {
                leaves.add(partition * MerkleTree.LEAVES_PER_PARTITION + leaf);
            }
        }
        if (!leaves.isEmpty()) {
            return new Request.LeafList(List.copyOf(leaves));
        }
        asked.clear();
        if (level < 0 && !hashed.isEmpty()) {
            level = MerkleTree.ROOT_LEVEL;
            asked.add(0);
        }
        for (int above = MerkleTree.PARTITION_LEVEL; above >= 0 && asked.isEmpty(); above--) {
            level = above + 1;
            for (int i = 0;
                    i < MAX_PARENTS_PER_REQUEST[above] && !differing.get(above).isEmpty();
                    i++) {
                askForChildren(differing.get(above).remove());
            }
        }
        return asked.isEmpty() ? null : new Request.TreeHashes(level, List.copyOf(asked));
    }

    private void askForChildren(int parent) {
        int each = MerkleTree.width(level) / MerkleTree.width(level - 1);
        for (int child = parent * each; child < (parent + 1) * each; child++) {
            if (MerkleTree.isAnyBelow(level, child, hashed)) {
                asked.add(child);
            }
        }
    }

    /** Evaluates the reply to the last request. Returns null if it does not fit the request. */
    @Nullable Differences onReply(Reply reply) {
        return switch (reply) {
            case Reply.Hashes(List<Long> hashes)
                    when leaves.isEmpty() && hashes.size() == asked.size() ->
                    compareHashes(hashes);
            case Reply.LeafEntries(List<LeafEntry> entries) when !leaves.isEmpty() ->
                    compareEntries(entries);
            default -> null;
        };
    }

    private Differences compareHashes(List<Long> remote) {
        BitSet same = new BitSet();
        for (int i = 0; i < remote.size(); i++) {
            int index = asked.get(i);
            if (remote.get(i) == tree.hash(level, index, peer)) {
                same.set(
                        MerkleTree.firstPartition(level, index),
                        MerkleTree.endPartition(level, index));
            } else {
                (level == MerkleTree.LEAF_LEVEL ? leaves : differing.get(level)).add(index);
            }
        }
        leaves.forEach(leaf -> same.clear(leaf / MerkleTree.LEAVES_PER_PARTITION));
        same.and(hashed);
        return new Differences(same, hashed);
    }

    private @Nullable Differences compareEntries(List<LeafEntry> remote) {
        BitSet partitions = new BitSet();
        Map<Long, List<MerkleLeafEntry>> local = new HashMap<>();
        for (int leaf : leaves) {
            partitions.set(leaf / MerkleTree.LEAVES_PER_PARTITION);
            for (MerkleLeafEntry entry : ownEntries.apply(leaf)) {
                local.computeIfAbsent(entry.token(), _ -> new ArrayList<>(1)).add(entry);
            }
        }
        leaves.clear();
        Differences found = new Differences(partitions, hashed);
        found.missing.addAll(local.keySet());
        for (LeafEntry entry : remote) {
            int partition = Ring.partitionOf(entry.token());
            if (!partitions.get(partition)) {
                return null;
            } else if (entry.hash() == 0) {
                found.answeredFor.clear(partition);
                found.intact.set(partition, entry.timestamp() == COMPLETE);
            } else {
                found.compare(local.getOrDefault(entry.token(), List.of()), entry);
            }
        }
        found.unmatched.addAll(found.missing);
        return found;
    }

    /**
     * Returns an entry without a hash, which tells the peer about the state of the leaf's
     * partition.
     *
     * @param complete whether this node has lost nothing that it stored as an owner of the
     *     partition, although it may not answer for it now
     */
    public static LeafEntry mark(int leaf, boolean complete) {
        long token = (long) leaf << (Long.SIZE - MerkleTree.LEAF_BITS);
        return new LeafEntry(token, complete ? COMPLETE : INCOMPLETE, 0);
    }
}
