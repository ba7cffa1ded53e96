package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.state.StateFileWriter;

import java.util.BitSet;

/**
 * Records damage from the read that finds it until its repair (P11). It keeps the index, the {@link
 * DamagedLeafTracker} and its file in agreement.
 */
public final class StoreDamage {

    private final KeyIndex index;
    private final DamagedLeafTracker damagedLeaves;
    private final StateFileWriter damageFile;
    private final BitSet leavesWithDroppedEntries = new BitSet();

    StoreDamage(KeyIndex index, DamagedLeafTracker damagedLeaves, StateFileWriter damageFile) {
        this.index = index;
        this.damagedLeaves = damagedLeaves;
        this.damageFile = damageFile;
    }

    void add(IndexEntry entry) {
        Slot slot = index.find(entry.key());
        if (slot != null && !slot.damaged()) {
            damagedLeaves.addLeaf(KeyIndex.leafOf(slot.token()));
            index.markDamaged(slot);
            damageFile.writeSoon();
        }
    }

    /**
     * Returns the leaves of the Merkle tree that may lack keys because of damage. A leaf is
     * included until {@link #markRepaired} is called for it.
     */
    public BitSet leaves() {
        return damagedLeaves.leaves();
    }

    /**
     * Forgets the damage of a leaf, and removes its damaged entries. Before this, the caller must
     * have written to disk that the leaf has to be compared with the other owners.
     */
    public void markRepaired(int leaf) {
        if (damagedLeaves.clear(leaf)) {
            if (index.slots(leaf).stream().anyMatch(Slot::damaged)) {
                leavesWithDroppedEntries.set(leaf);
            }
            index.removeDamaged(leaf);
            damageFile.writeSoon();
        }
    }

    /**
     * Whether the log may have a record of a key that the index lacks because of damage. The next
     * start may find this record.
     */
    public boolean mayHaveUnindexedRecord(Key key) {
        return leavesWithDroppedEntries.get(KeyIndex.leafOf(key.token()))
                && index.find(key) == null;
    }
}
