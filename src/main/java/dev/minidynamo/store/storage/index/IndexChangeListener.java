package dev.minidynamo.store.storage.index;

/** A listener for the durable changes of the index. */
@FunctionalInterface
public interface IndexChangeListener {

    /**
     * Called with the {@link MerkleLeafEntry#hash} of an entry before and after a change. A hash is
     * 0 if there is no entry or its record is damaged.
     */
    void changed(int leaf, long hashBefore, long hashAfter);
}
