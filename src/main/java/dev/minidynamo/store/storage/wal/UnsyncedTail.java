package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * The records at the end of a segment that were acknowledged before they were synced.
 *
 * <p>Some file systems, such as NFS, report a full disk only at the sync. Then all records since
 * the last successful sync may be missing on the device. No later sync writes them, and the
 * operating system may also drop them from its cache. So they stay in memory, from where they are
 * read, and written again before the next sync.
 *
 * <p>Records that an earlier sync has covered are safe: a log never changes them, and a full disk
 * does not take back space that is in use.
 */
final class UnsyncedTail {

    /**
     * The limit of unsynced bytes, which are kept in memory. Before a batch would exceed it, the
     * log is synced, even if the {@link SyncMode.Interval} has not ended.
     */
    static final long MAX_BYTES = 16 << 20;

    /** The records of one write, and the unsynced ones before them. Any thread may read them. */
    record Batch(long offset, byte[] records, @Nullable Batch previous) {

        /** Returns a copy of the bytes at an offset of the segment; null if no batch has them. */
        @Nullable ByteBuffer copyOf(long from, int count) {
            for (Batch batch = this; batch != null; batch = batch.previous) {
                if (from >= batch.offset && from + count <= batch.offset + batch.records.length) {
                    int start = (int) (from - batch.offset);
                    return ByteBuffer.wrap(Arrays.copyOfRange(batch.records, start, start + count));
                }
            }
            return null;
        }
    }

    private @Nullable Batch newest;
    private long bytes;
    private boolean mustRewrite;

    /**
     * Copies the records that the last process may have left unsynced, at most the last {@link
     * #MAX_BYTES}. Leaves out the pages that cannot be read, because zeros would then be written
     * over them.
     */
    static UnsyncedTail read(DiskFile file, long from, long to) {
        UnsyncedTail tail = new UnsyncedTail();
        long start = Math.max(from, to - MAX_BYTES);
        if (start < to && !tail.addIfReadable(file, start, to)) {
            for (long at = start; at < to; at += FileChunk.PAGE) {
                tail.addIfReadable(file, at, Math.min(to, at + FileChunk.PAGE));
            }
        }
        return tail;
    }

    private boolean addIfReadable(DiskFile file, long from, long to) {
        FileChunk records = FileChunk.read(file, from, to);
        if (records.whole()) {
            newest = new Batch(from, records.bytes(), newest);
            bytes += to - from;
        }
        return records.whole();
    }

    long bytes() {
        return bytes;
    }

    /** Returns the last batch, or null if everything is synced. */
    @Nullable Batch newest() {
        return newest;
    }

    void add(long offset, ByteBuffer batch) {
        byte[] records = new byte[batch.limit()];
        batch.rewind().get(records);
        newest = new Batch(offset, records, newest);
        bytes += batch.limit();
    }

    void sync(DiskFile file) throws IOException {
        if (mustRewrite) {
            rewrite(file);
        }
        try {
            file.sync();
        } catch (DiskFullException full) {
            mustRewrite = true;
            rewrite(file); // The cache of the operating system outlives a killed process.
            throw full;
        }
        newest = null;
        bytes = 0;
        mustRewrite = false;
    }

    private void rewrite(DiskFile file) throws IOException {
        Deque<Batch> oldestFirst = new ArrayDeque<>();
        for (Batch batch = newest; batch != null; batch = batch.previous) {
            oldestFirst.addFirst(batch);
        }
        for (Batch batch : oldestFirst) {
            file.write(batch.offset, ByteBuffer.wrap(batch.records));
        }
    }
}
