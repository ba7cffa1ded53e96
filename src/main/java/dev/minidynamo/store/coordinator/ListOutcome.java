package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.PageEntry;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** How a listing ended. */
public sealed interface ListOutcome {

    /**
     * The keys that have a value, in key order. The next page begins after {@code next}, which is
     * null if no keys follow.
     */
    record Page(List<PageEntry> entries, @Nullable Key next) implements ListOutcome {}

    /** For at least one partition, fewer than R owners answered. */
    record Unavailable(int answered, int needed) implements ListOutcome {}
}
