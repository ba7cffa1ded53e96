package dev.minidynamo.store.storage.wal;

/**
 * Figures of an open log.
 *
 * @param spaceShort whether ordinary records are refused because the disk is full
 * @param failed whether a write or sync failed, so that nothing is acknowledged any more
 */
public record LogStatus(
        int segments,
        long bytes,
        long appended,
        long batches,
        long syncs,
        long syncP50Nanos,
        long syncP99Nanos,
        int waiting,
        long waitingBytes,
        boolean spaceShort,
        boolean failed) {}
