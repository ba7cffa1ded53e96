package dev.minidynamo.store.tombstones;

/** What a node says about a tombstone. */
enum TombstoneReply {
    /**
     * The node has no older value of the key. If it owns the key, it also holds the delete, unless
     * the removal is early.
     */
    AGREES,
    OBJECTS,
    /** The node gave no valid answer, because it is down or has not yet synchronised its data. */
    SILENT
}
