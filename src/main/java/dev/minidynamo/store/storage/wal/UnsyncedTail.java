package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The records at the end of a segment that were acknowledged before they were synced.
 *
 * <p>Some file systems, such as NFS, report a full disk only at the sync. Then all records since
 * the last successful sync may be missing on the device. The operating system still returns them
 * from its cache, but no later sync writes them. So they are written again before the next sync.
 *
 * <p>Records that an earlier sync has covered are safe: a log never changes them, and a full disk
 * does not take back space that is in use.
 */
final class UnsyncedTail {

    private final List<ByteBuffer> records = new ArrayList<>();
    private long from;
    private long bytes;
    private boolean mustRewrite;

    long bytes() {
        return bytes;
    }

    void add(long offset, ByteBuffer batch) {
        from = records.isEmpty() ? offset : from;
        records.add(batch);
        bytes += batch.limit();
    }

    void sync(DiskFile file) throws IOException {
        long at = from;
        for (ByteBuffer batch : mustRewrite ? records : List.<ByteBuffer>of()) {
            file.write(at, batch.rewind());
            at += batch.limit();
        }
        try {
            file.sync();
        } catch (DiskFullException full) {
            mustRewrite = true;
            throw full;
        }
        records.clear();
        bytes = 0;
        mustRewrite = false;
    }
}
