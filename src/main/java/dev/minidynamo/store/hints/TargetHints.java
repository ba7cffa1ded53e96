package dev.minidynamo.store.hints;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.IndexedCellLog;

import java.util.function.Consumer;

/** Gives the removal of tombstones and expired values access to the hints for one target. */
public interface TargetHints extends DroppableCells {

    /** Returns the log of the hints. Callers only read from it. */
    IndexedCellLog cells();

    /** Stores a hint; {@code done} gets the reply once the hint is durable or refused. */
    void store(Key key, Cell cell, Consumer<Reply> done);
}
