package dev.minidynamo.store.storage.wal;

/** Decides when appended records are synced to the device (promise P1). */
public sealed interface SyncMode {

    /** Syncs records before they are acknowledged. */
    record Always() implements SyncMode {}

    /**
     * Syncs records within {@code millis} of their acknowledgement. A power loss loses at most the
     * writes of that time.
     */
    record Interval(long millis) implements SyncMode {}

    /** Leaves the time of the sync to the operating system. */
    record Os() implements SyncMode {}

    SyncMode ALWAYS = new Always();
}
