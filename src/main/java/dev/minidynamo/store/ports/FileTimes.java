package dev.minidynamo.store.ports;

/**
 * When a file was created and last written. The times are only compared for equality. A file system
 * that keeps no time of creation gives the time of the last write for both.
 */
public record FileTimes(long createdNanos, long modifiedNanos) {}
