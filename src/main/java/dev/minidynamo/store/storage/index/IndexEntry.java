package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.version.LastWriteWinsRule;

/**
 * The entry of a key in the index.
 *
 * @param siblings whether the cell is {@link Siblings}. If so, {@code version} is that of the
 *     newest write that the cell includes.
 */
public record IndexEntry(
        Key key,
        Version version,
        int valueBytes,
        long deadSinceMillis,
        boolean tombstone,
        boolean siblings) {

    /** Returns the entry of the key for a listing. */
    public PageEntry entry(long deadSince) {
        return new PageEntry(key, version, valueBytes, deadSince);
    }

    /**
     * Whether the cell, or one of the siblings in it, may be older than a delete with this version.
     * A delete also hides a value of its own version, which is how a proposal is cleared.
     */
    public boolean mayBeHiddenBy(Version delete) {
        return LastWriteWinsRule.compare(delete, version) > 0
                || (siblings && !tombstone)
                || (isPermanent() && version.equals(delete));
    }

    /** Whether the cell has a value that never expires. */
    public boolean isPermanent() {
        return deadSinceMillis == Long.MAX_VALUE;
    }
}
