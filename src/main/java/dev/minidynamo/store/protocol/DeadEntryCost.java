package dev.minidynamo.store.protocol;

/** What a node tells its peers about the space that its tombstones and expired values take. */
public enum DeadEntryCost {
    /** The node runs an older release, which relies on the whole grace period. */
    UNKNOWN,
    LOW,
    /** The node asks the members to remove dead entries as soon as that is safe. */
    HIGH
}
