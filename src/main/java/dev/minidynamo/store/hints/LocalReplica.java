package dev.minidynamo.store.hints;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.CellLogFactory;

import java.util.function.Consumer;

/** What hinted handoff needs to know about this node's own copies, and may do to them. */
public interface LocalReplica {

    /** Returns the factory for logs of hints, which share the store's memory and disk reserve. */
    CellLogFactory logFactory();

    /** Whether this node is one of the key's owners. */
    boolean isOwner(Key key);

    /** Whether this node's own store has this version of the key, or a newer one. */
    boolean holds(Key key, Version version);

    /**
     * Whether this node has caught up since its start. Until then, it moves no hints to its own
     * store, because their values may have been deleted while it was away (P7).
     */
    boolean mayAnswer();

    /**
     * Whether a write may have been deleted, and its tombstone removed, while this node was away.
     * Until the node has checked this, it must not deliver the write or answer a read with it (P7).
     */
    boolean mayBeReaped(Version version);

    /**
     * Stores a cell from a hint for another node in this node's own store.
     *
     * @param done gets whether the cell, or a newer one, is durable; false if the disk is full or
     *     too slow
     */
    void adopt(Key key, Cell cell, Consumer<Boolean> done);
}
