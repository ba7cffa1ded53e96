package dev.minidynamo.store.hints;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/** Cells that an old folder may have to drop: the hints for one target, or the copies. */
public interface DroppableCells {

    /** Whether a cell from before a time is still on its way to the disk, and so on no page. */
    boolean isWritingBefore(long millis);

    /**
     * Returns a page of the cells that were written before a time.
     *
     * @param fromLeaf 0 for the first page, then {@link IndexEntryPage#nextLeaf} of the previous
     *     page
     * @param limit the approximate number of cells; a leaf of the Merkle tree is never split
     *     between pages
     */
    IndexEntryPage writtenBefore(long millis, int fromLeaf, int limit);

    /** Reads the cell of a key; returns null if there is none or it is damaged. */
    @Nullable Cell read(Key key);

    /**
     * Removes a cell whose value may have been deleted on the other nodes, unless it has changed.
     *
     * @param dropped gets true once the cell is removed and cannot come back; false if it was not
     *     removed
     */
    void drop(KeyCell cell, Consumer<Boolean> dropped);

    /** Removes a dead entry unless it has changed, even on a full disk. */
    void dropDead(IndexEntry dead, Consumer<Boolean> dropped);
}
