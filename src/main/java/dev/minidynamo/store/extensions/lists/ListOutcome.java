package dev.minidynamo.store.extensions.lists;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply.PageEntry;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** How a listing ended. */
public sealed interface ListOutcome {

    /**
     * The keys that have a value, in the order of the list. The next page begins after {@code
     * next}, which is null if no keys follow.
     *
     * @param values the values of each of the entries; empty if the client has not asked for them
     * @param unheard for a complete list, the members whose writes may be missing; otherwise empty
     */
    record Page(
            List<PageEntry> entries,
            List<List<Cell.Live>> values,
            @Nullable Key next,
            List<NodeId> unheard)
            implements ListOutcome {}

    /** Too few nodes answered for at least one partition or key. */
    record Unavailable(DecidingCause cause, int answered, int needed) implements ListOutcome {}
}
