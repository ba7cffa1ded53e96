package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.MerkleSync;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.membership.catchup.PartitionState.Event;
import dev.minidynamo.store.membership.catchup.PartitionState.Phase;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PartitionSets;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.state.CompletePartitionsFile;
import dev.minidynamo.store.storage.state.UnsavedChanges;

import java.util.BitSet;
import java.util.Collection;

/**
 * Holds the {@link PartitionState} of each partition. It turns what happens to this node into
 * events for the partitions that are concerned, and keeps the files up to date from which the next
 * start derives the states.
 *
 * <p>One file lists the complete partitions, which normally need no comparison after a restart. The
 * other one has the {@link UnfinishedRingChanges}, which decide whether a copy is needed.
 */
final class PartitionStateTracker {

    private final NodeId self;
    private final WalStore store;
    private final MerkleTree tree;
    private final UnfinishedRingChanges earlierRings;

    private final CompletePartitionsFile completeFile;
    private final PartitionStateTable states;

    /**
     * Tracks whether the files are out of date. They are if they may list an incomplete partition
     * as complete, or a ring whose change has ended.
     */
    private final UnsavedChanges unsaved = new UnsavedChanges();

    /** Counts losses and changes of the ring. A comparison that began before one proves nothing. */
    private long changes;

    PartitionStateTracker(
            NodeId self, WalStore store, MerkleTree tree, UnfinishedRingChanges earlierRings) {
        this.self = self;
        this.store = store;
        this.tree = tree;
        this.earlierRings = earlierRings;
        this.completeFile = store.files().completePartitions();
        this.states =
                new PartitionStateTable(PartitionSets.and(tree.owned(), completeFile.known()));

        // An owned partition that the file does not list as complete counts as lost, unless an
        // unfinished change of the ring explains why it is incomplete.
        BitSet incomplete = PartitionSets.without(tree.owned(), completeFile.known());
        states.apply(Event.GAINED, incomplete);
        decideWhatToCopy();
        markLost(earlierRings.isEmpty() ? incomplete : earlierRings.lostAmong(incomplete));
        unsaved.markChanged();
    }

    // ---- the states

    PartitionState stateOf(int partition) {
        return states.stateOf(partition);
    }

    BitSet toCompare() {
        return states.where(PartitionState::mustCompare);
    }

    BitSet toCopy() {
        return states.where(PartitionState::mustCopy);
    }

    /** Returns the partitions that only have to be copied from their earlier owners. */
    BitSet onlyToCopy() {
        return states.where(state -> state.phase() == Phase.TO_COPY);
    }

    /** Whether a partition is among {@link #onlyToCopy}. */
    boolean isOnlyToCopy(int partition) {
        return stateOf(partition).phase() == Phase.TO_COPY;
    }

    /**
     * Returns the partitions that the folder lists as complete, even if they are compared again.
     */
    BitSet completeInFolder() {
        return PartitionSets.and(completeFile.known(), tree.owned());
    }

    BitSet newPartitions() {
        return states.where(PartitionState::isNew);
    }

    /** Returns the partitions for which this node may not answer yet. */
    BitSet pending() {
        return states.where(PartitionState::isPending);
    }

    /** Whether a partition below a node of the Merkle tree is {@link #pending}. */
    boolean isAnyPendingBelow(int level, int index) {
        return states.isAnyPendingBelow(level, index);
    }

    /** Returns the partitions that are new to this node, and that it still has to copy. */
    BitSet inTransfer() {
        return states.where(state -> state.isNew() && state.mustCopy());
    }

    /** Whether a change of the ring may be unfinished, on this node or on others. */
    boolean isChanging() {
        return !earlierRings.isEmpty() || !toCopy().isEmpty();
    }

    long changes() {
        return changes;
    }

    // ---- events that cause work

    /**
     * Records that this node may have lost something of these partitions. It has to compare them
     * with their other owners, and its own copies do not count for an earlier ring.
     */
    void markLost(BitSet partitions) {
        if (!partitions.isEmpty()) {
            BitSet owned = PartitionSets.and(partitions, tree.owned());
            earlierRings.markLost(partitions);
            states.apply(Event.DATA_LOST, owned);
            states.apply(Event.COPY_NEEDED, earlierRings.toCopy(owned));
            changes++;
            unsaved.markChanged();
        }
    }

    /** Treats the partitions with damaged records as lost. */
    void markDamagedAsLost() {
        markLost(partitionsOf(store.damage().leaves()));
    }

    /** Adds the partitions that are new to this node, and removes those that it no longer owns. */
    void ringChanged(Ring before) {
        earlierRings.add(before);
        BitSet gained = PartitionSets.without(tree.owned(), before.ownedBy(self));
        states.apply(Event.GAINED, gained);
        states.apply(Event.GIVEN_UP, PartitionSets.without(before.ownedBy(self), tree.owned()));
        decideWhatToCopy();
        if (earlierRings.isEmpty()) { // The earlier owners are unknown, so the current ones help.
            markLost(gained);
        }
        changes++;
        unsaved.markChanged();
    }

    private void decideWhatToCopy() {
        BitSet needed = earlierRings.toCopy(tree.owned());
        states.apply(Event.COPY_NEEDED, needed);
        states.apply(Event.COPY_NOT_NEEDED, PartitionSets.without(tree.owned(), needed));
    }

    // ---- events that end work

    /** Records a comparison with N-W+1 owners that may answer for these partitions. */
    void comparedWithEnough(BitSet partitions) {
        advance(Event.COMPARED_WITH_ENOUGH, partitions);
    }

    /**
     * Records a comparison after which some writes may still be only on earlier owners. If this
     * node does not know these, a new partition waits until all members have handed over their
     * copies.
     */
    void comparedWithFew(BitSet partitions) {
        if (earlierRings.isEmpty()) {
            states.apply(Event.COPY_NEEDED, PartitionSets.and(partitions, newPartitions()));
        }
        advance(Event.COMPARED_WITH_FEW, partitions);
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
        BitSet candidates = PartitionSets.and(within, onlyToCopy());
        BitSet copied = PartitionSets.without(candidates, earlierRings.toCopy(candidates));
        advance(Event.COPIED, copied);
        return !copied.isEmpty();
    }

    /**
     * Ends the change of the ring, because all members have everything and no member has copies
     * left to hand over. All partitions are complete now, except those that still have to be
     * compared.
     */
    void ringChangeEnded() {
        if (!earlierRings.isEmpty()) {
            earlierRings.clear();
            unsaved.markChanged();
        }
        advance(Event.COPIED, toCopy());
    }

    /** Applies an event to pending partitions, and records those that it completes. */
    private void advance(Event event, BitSet partitions) {
        states.apply(event, partitions);
        BitSet complete = PartitionSets.without(partitions, pending());
        earlierRings.regain(complete);
        completeFile.add(complete);
    }

    // ---- the files

    /** Whether a restart would find all losses and changes of the ring in the files. */
    boolean areLossesSaved() {
        return unsaved.isSaved();
    }

    /** Writes the list of complete partitions, without those that still have to be compared. */
    void saveComplete(Runnable durable) {
        completeFile.writeWithout(toCompare(), durable);
    }

    /**
     * Removes partitions that are no longer complete from the file that lists the complete ones.
     * These are partitions with damaged records, partitions that have to be copied, and partitions
     * that this node no longer owns, because it misses all later writes to them. The store forgets
     * which records are damaged only after the file has been written.
     *
     * @param written runs once the file is up to date, but not if it already was
     */
    void saveLosses(Runnable written) {
        if (!unsaved.needsWrite()) {
            return;
        }
        BitSet leaves = store.damage().leaves();
        BitSet complete = completeInFolder();
        complete.andNot(partitionsOf(leaves));
        complete.andNot(toCopy());
        unsaved.writeStarted();
        Runnable durable =
                () -> {
                    unsaved.writeSucceeded();
                    leaves.stream().forEach(store.damage()::markRepaired);
                    written.run();
                };
        if (earlierRings.hasAnyRing()) {
            store.writeStateFile(
                    earlierRings.save(),
                    _ -> completeFile.replace(complete, durable),
                    _ -> unsaved.writeFailed());
        } else {
            completeFile.replace(complete, durable);
        }
    }

    private static BitSet partitionsOf(BitSet leaves) {
        BitSet partitions = new BitSet();
        leaves.stream().forEach(leaf -> partitions.set(leaf / MerkleTree.LEAVES_PER_PARTITION));
        return partitions;
    }
}
