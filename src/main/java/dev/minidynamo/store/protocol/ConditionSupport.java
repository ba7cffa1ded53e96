package dev.minidynamo.store.protocol;

/** What a node tells its peers about who supports conditional writes. */
public enum ConditionSupport {
    /** The sender runs an older release, which would treat hidden keys as the keys of clients. */
    NONE,
    /** The sender supports them, but does not know that all other members do. */
    SENDER,
    /** Every member of the sender's ring has said that it supports them. */
    ALL_MEMBERS
}
