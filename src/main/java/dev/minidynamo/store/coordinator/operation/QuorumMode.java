package dev.minidynamo.store.coordinator.operation;

/** The nodes that may take part in a request for a key. */
public enum QuorumMode {
    /** Only the N owners of the key. */
    STRICT,
    /** The first N healthy nodes of the key's preference list (Dynamo, SOSP 2007, §4.6). */
    SLOPPY
}
