package dev.minidynamo.api;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogSpaceMap;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code POST /copies}: what one node has on its own disk, for the keys of the request and for
 * those that changed last.
 *
 * @param complete whether the node has no copy of any other key
 * @param hintsReceived the number of hints that other nodes have delivered since this one started,
 *     without ballots and proposals
 */
public record LocalCopiesReport(
        long startedMillis,
        List<KeyState> keys,
        boolean complete,
        long hintsReceived,
        LogSpaceMap log,
        StoreStatus.Start start) {

    public LocalCopiesReport {
        // Also throws if the JSON had no field "keys".
        keys = List.copyOf(keys);
    }

    /** The body of the request. In JSON, the keys are in Base64. */
    public record Query(@Nullable List<byte @Nullable []> keys) {

        /**
         * The maximum number of keys in a query. It limits the disk reads that one query can cause.
         */
        public static final int MAX_KEYS = 64;
    }

    /**
     * What the node has of one key.
     *
     * @param copy null if it has none
     * @param change the last change of the copy; null if the node does not remember it
     */
    public record KeyState(
            byte[] key, @Nullable CellPreview copy, @Nullable Change change, List<Hint> hints) {}

    /** A write that the node keeps for {@code target}. */
    public record Hint(NodeId target, CellPreview cell, @Nullable Change change) {}

    /**
     * A write that has changed a copy or a hint.
     *
     * @param number counts the changes since the node started
     * @param from the node that sent the write. For anti-entropy, this can be the node itself
     */
    public record Change(long number, Cause cause, NodeId from, long ageMillis) {}
}
