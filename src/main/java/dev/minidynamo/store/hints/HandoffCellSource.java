package dev.minidynamo.store.hints;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.IndexEntry;
import dev.minidynamo.store.storage.IndexEntryPage;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/** Cells that a node holds only to pass them on: hints, or copies that it no longer owns. */
public interface HandoffCellSource {

    /** Returns the target of the hints; null for copies, which go to all owners. */
    @Nullable NodeId target();

    /**
     * Returns a page of the cells that were written before a time.
     *
     * @param fromLeaf 0 for the first page, then {@link IndexEntryPage#nextLeaf} of the previous
     *     page
     * @param limit the approximate number of cells; a leaf of the Merkle tree is never split
     *     between pages
     */
    IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit);

    /**
     * Removes a cell whose value was deleted on the other nodes while this node was away.
     *
     * @param dropped gets true once the cell is removed and cannot come back; false if it was not
     *     removed
     */
    void drop(IndexEntry cell, Consumer<Boolean> dropped);
}
