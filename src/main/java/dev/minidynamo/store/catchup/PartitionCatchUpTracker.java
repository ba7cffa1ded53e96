package dev.minidynamo.store.catchup;

import dev.minidynamo.store.merkle.MerkleSync;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.state.CompletePartitionsFile;

import java.util.BitSet;
import java.util.Collection;

/**
 * The partitions that this node owns, and which of them it still has to compare with their other
 * owners. A file lists the complete partitions, which normally need no comparison after a restart.
 *
 * <p>After a change of the ring, this node first has to copy some partitions from their earlier
 * owners; {@link UnfinishedRingChanges} decides which.
 */
final class PartitionCatchUpTracker {

    private final NodeId self;
    private final WalStore store;
    private final MerkleTree tree;
    private final UnfinishedRingChanges earlierRings;

    private final CompletePartitionsFile completeFile;

    /** The partitions that this node still has to compare with their other owners. */
    private final BitSet toCompare = new BitSet();

    /** The partitions that are new to this node. It may lack any of their keys. */
    private final BitSet gained;

    /** The partitions that this node still has to copy from their earlier owners. */
    private final BitSet toCopy = new BitSet();

    /** Counts losses and changes of the ring. A comparison that began before one proves nothing. */
    private long changes;

    /** Whether the files may list partitions as complete that are not, or rings that have ended. */
    private boolean outdated = true;

    private boolean writing;

    PartitionCatchUpTracker(
            NodeId self, WalStore store, MerkleTree tree, UnfinishedRingChanges earlierRings) {
        this.self = self;
        this.store = store;
        this.tree = tree;
        this.earlierRings = earlierRings;
        this.completeFile = store.completePartitions();
        this.gained = PartitionSets.without(tree.owned(), completeFile.known());
        toCopy.or(earlierRings.toCopy(tree.owned()));
        markLost(earlierRings.isEmpty() ? gained : earlierRings.lostAmong(gained));
    }

    // ---- the state of the partitions

    ReadEligibility mayAnswer(int partition) {
        if (toCompare.get(partition) || (toCopy.get(partition) && gained.get(partition))) {
            return ReadEligibility.NOT_COMPARED;
        }
        return toCopy.get(partition) ? ReadEligibility.FEWER_READS : ReadEligibility.YES;
    }

    BitSet toCompare() {
        return (BitSet) toCompare.clone();
    }

    BitSet toCopy() {
        return (BitSet) toCopy.clone();
    }

    BitSet gained() {
        return (BitSet) gained.clone();
    }

    long changes() {
        return changes;
    }

    /** Whether a partition below a node of the Merkle tree is {@link #pending}. */
    boolean isAnyPendingBelow(int level, int index) {
        return MerkleTree.isAnyBelow(level, index, toCompare)
                || MerkleTree.isAnyBelow(level, index, toCopy);
    }

    /** Returns the partitions for which this node may not answer yet. */
    BitSet pending() {
        BitSet all = (BitSet) toCompare.clone();
        all.or(toCopy);
        return all;
    }

    /** Returns the partitions that are new to this node, and that it still has to copy. */
    BitSet inTransfer() {
        return PartitionSets.and(toCopy, gained);
    }

    /** Whether a change of the ring may be unfinished, on this node or on others. */
    boolean isChanging() {
        return !toCopy.isEmpty() || !earlierRings.isEmpty();
    }

    /** Whether nothing but a copy from earlier owners keeps this node from answering. */
    boolean isToCopy(int partition) {
        return toCopy.get(partition) && !toCompare.get(partition);
    }

    // ---- changes of their state

    /**
     * Records that this node may have lost something of these partitions. It has to compare them
     * with their other owners, and its own copies do not count for an earlier ring.
     */
    void markLost(BitSet partitions) {
        if (!partitions.isEmpty()) {
            BitSet owned = PartitionSets.and(partitions, tree.owned());
            earlierRings.markLost(partitions);
            toCompare.or(owned);
            toCopy.or(earlierRings.toCopy(owned));
            changes++;
            outdated = true;
        }
    }

    /** Treats the partitions with damaged records as lost. */
    void markDamagedAsLost() {
        markLost(partitionsOf(store.damage().leaves()));
    }

    /** Adds the partitions that are new to this node, and removes those that it no longer owns. */
    void ringChanged(Ring before) {
        earlierRings.add(before);
        BitSet added = PartitionSets.without(tree.owned(), before.ownedBy(self));
        gained.or(added);
        gained.and(tree.owned());
        toCompare.and(tree.owned());
        toCopy.clear();
        toCopy.or(earlierRings.toCopy(tree.owned()));
        if (earlierRings.isEmpty()) {
            markLost(added);
        }
        changes++;
        outdated = true;
    }

    /**
     * Records that partitions have been compared with their other owners.
     *
     * @param hasAllWrites whether N-W+1 of these owners may answer for them, so that this node has
     *     everything now. Otherwise it still needs the copies of the earlier owners. If it does not
     *     know these, it waits until all members have handed over their copies.
     */
    void compared(BitSet partitions, boolean hasAllWrites) {
        toCompare.andNot(partitions);
        if (hasAllWrites) {
            toCopy.andNot(partitions);
        } else if (earlierRings.isEmpty()) {
            toCopy.or(PartitionSets.and(partitions, gained));
        }
        markComplete(PartitionSets.without(partitions, toCopy));
    }

    /**
     * Records what this node has copied from earlier owners; returns whether at least one partition
     * is complete now.
     *
     * @param within the only partitions that can have become complete
     */
    boolean recordCopied(Collection<MerkleSync> rounds, BitSet within) {
        if (earlierRings.isEmpty()) {
            return false;
        }
        rounds.forEach(earlierRings::recordCopied);
        BitSet copied = PartitionSets.without(PartitionSets.and(within, toCopy), toCompare);
        copied.andNot(earlierRings.toCopy(copied));
        toCopy.andNot(copied);
        markComplete(copied);
        return !copied.isEmpty();
    }

    /**
     * Ends the change of the ring, because all members have everything and no member has copies
     * left to hand over. All partitions are complete now, except those that still have to be
     * compared.
     */
    void changeEnded() {
        outdated |= !earlierRings.isEmpty();
        earlierRings.clear();
        markComplete(PartitionSets.without(toCopy, toCompare));
        toCopy.clear();
    }

    private void markComplete(BitSet complete) {
        gained.andNot(complete);
        earlierRings.regain(complete);
        completeFile.add(complete);
    }

    // ---- the file of complete partitions

    boolean isPersisted() {
        return !outdated && !writing;
    }

    /** Writes the file, without the partitions that still have to be compared. */
    void write(Runnable durable) {
        completeFile.writeWithout(toCompare, durable);
    }

    private static BitSet partitionsOf(BitSet leaves) {
        BitSet partitions = new BitSet();
        leaves.stream().forEach(leaf -> partitions.set(leaf / MerkleTree.LEAVES_PER_PARTITION));
        return partitions;
    }

    /**
     * Removes partitions that are no longer complete from the file that lists the complete ones.
     * These are partitions with damaged records, partitions that have to be copied, and partitions
     * that this node no longer owns, because it misses all later writes to them. The store forgets
     * which records are damaged only after the file has been written.
     *
     * @param written runs once the file is up to date, but not if it already was
     */
    void persistLosses(Runnable written) {
        if (writing || !outdated) {
            return;
        }
        BitSet leaves = store.damage().leaves();
        BitSet complete = PartitionSets.and(completeFile.known(), tree.owned());
        complete.andNot(partitionsOf(leaves));
        complete.andNot(toCopy);
        writing = true;
        outdated = false;
        Runnable durable =
                () -> {
                    writing = false;
                    leaves.stream().forEach(store.damage()::markRepaired);
                    written.run();
                };
        if (!earlierRings.hasAnyRing()) {
            completeFile.replace(complete, durable);
        } else {
            store.writeStateFile(
                    earlierRings.save(),
                    _ -> completeFile.replace(complete, durable),
                    _ -> {
                        writing = false;
                        outdated = true;
                    });
        }
    }
}
