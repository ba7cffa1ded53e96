package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.index.IndexSnapshotFormat;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a snapshot of the index while reads and writes go on.
 *
 * <p>The event loop copies a few buckets of the index at a time, and the background worker writes
 * them. So the buckets are from different moments. This does no harm: the next start of the node
 * replays the log from the point at which the snapshot was begun, and applying a record twice
 * changes nothing.
 */
final class IndexSnapshotWriter {

    /** The event loop copies a block in one task, so clients wait for at most one. */
    private static final int BLOCK_BYTES = 256 << 10;

    /** Keeps each step short, even if the leaves are nearly empty. */
    private static final int LEAVES_PER_STEP = 4096;

    /** One large sync at the end would delay the syncs of the log. */
    private static final int SYNC_EVERY_BLOCKS = 32;

    private final NodeEnvironment environment;
    private final DiskWorker worker;
    private final StoreOptions options;
    private final SegmentedLog log;
    private final KeyIndex index;
    private final String path;
    private final List<Consumer<String>> waiting = new ArrayList<>();
    private boolean running;

    /** Whether {@link #markDue} was called since the current or last snapshot began. */
    private boolean markedDue;

    /** Whether the current snapshot was asked for by {@link #markDue}. */
    private boolean wasMarkedDue;

    private LogPosition mark = LogPosition.START;
    private int leaf;
    private int blocks;
    private long bytes;
    private long writtenEntries;
    private long startedNanos;

    private LogPosition lastMark;
    private long lastAtMillis;
    private long lastMillis;
    private long lastBytes;
    private String lastError = "";

    /**
     * @param lastMark the point up to which the existing snapshot covers the log
     */
    IndexSnapshotWriter(
            SegmentedLog log,
            KeyIndex index,
            NodeEnvironment environment,
            StoreOptions options,
            LogPosition lastMark) {
        this.environment = environment;
        this.worker = environment.backgroundWorker();
        this.options = options;
        this.log = log;
        this.index = index;
        this.path = path(options);
        this.lastMark = lastMark;
    }

    /** Returns the point up to which the last complete snapshot covers the log. */
    LogPosition lastMark() {
        return lastMark;
    }

    static String path(StoreOptions options) {
        return options.log().directory() + "/" + IndexSnapshotFormat.FILE_NAME;
    }

    StoreStatus.Snapshot status() {
        return new StoreStatus.Snapshot(
                running, lastAtMillis, lastMillis, lastBytes, logBytesSince(), lastError);
    }

    /** Returns the number of log bytes that a start would replay on top of the last snapshot. */
    private long logBytesSince() {
        long segments = log.end().segment() - lastMark.segment();
        long offset = log.end().offset() - lastMark.offset();
        return Math.min(log.bytes(), segments * options.log().segmentBytes() + offset);
    }

    /**
     * Requests a snapshot, which is written once the disk has room. It is needed if the index has
     * changed without a record in the log.
     */
    void markDue() {
        markedDue = true;
    }

    void runIfNeeded() {
        if (!running && (isDue() || (markedDue && !log.isSpaceShort()))) {
            run(outcome -> {});
        }
    }

    /**
     * Whether a snapshot is due according to {@link StoreOptions.Maintenance}: the log has grown by
     * {@code snapshotBytes}, or it has grown at all and the last snapshot is older than {@code
     * snapshotMillis}.
     */
    boolean isDue() {
        boolean old =
                environment.clock().wallMillis() - lastAtMillis
                        >= options.maintenance().snapshotMillis();
        return logBytesSince() >= (old ? 1 : options.maintenance().snapshotBytes());
    }

    void run(Consumer<String> done) {
        waiting.add(done);
        if (running) {
            return;
        }
        running = true;
        // If markDue is called from now on, another snapshot is needed, because this one may
        // already have copied the bucket that has changed.
        wasMarkedDue = markedDue;
        markedDue = false;
        // An entry stays in the index, and so in the snapshot, until its removal is synced. So the
        // replay must begin before all removals that are not synced yet.
        mark = log.durable();
        leaf = 0;
        blocks = 0;
        bytes = 0;
        writtenEntries = 0;

        startedNanos = environment.clock().monotonicNanos();
        write(IndexSnapshotFormat.head(mark), this::writeNextBlock);
    }

    /** Appends a block to the new file, then runs {@code next}. */
    private void write(byte[] body, Runnable next) {
        ByteBuffer block = IndexSnapshotFormat.block(blocks++, body);
        boolean sync = blocks % SYNC_EVERY_BLOCKS == 0;
        long at = bytes;
        bytes += block.remaining();
        submit(
                file -> {
                    if (at == 0) {
                        file.truncate(0);
                    }
                    file.write(at, block);
                    if (sync) {
                        file.sync();
                    }
                },
                next);
    }

    private interface FileOperation {
        void applyTo(DiskFile file) throws IOException;
    }

    /**
     * Applies an operation to the new file, then runs {@code next}. Abandons the snapshot if the
     * disk is full: any free space then comes from the reserve, and deletes, compaction and the
     * removal of delivered hints need it (P9).
     */
    private void submit(FileOperation operation, Runnable next) {
        if (log.isSpaceShort()) {
            abandon(new DiskFullException("the disk is full"));
            return;
        }
        worker.submit(
                () -> {
                    try (DiskFile file = environment.disk().open(path + ".tmp")) {
                        operation.applyTo(file);
                    }
                    return true;
                },
                done -> next.run(),
                this::abandon);
    }

    private void writeNextBlock() {
        if (leaf == KeyIndex.LEAVES) {
            byte[] tail = IndexSnapshotFormat.tail(index, writtenEntries);
            write(tail, () -> log.sync(this::publish));
            return;
        }
        int first = leaf;
        int size = 0;
        while (leaf < KeyIndex.LEAVES && leaf - first < LEAVES_PER_STEP && size < BLOCK_BYTES) {
            size += index.bucket(leaf++).writtenBytes();
        }
        if (size == 0) {
            environment.scheduler().execute(this::writeNextBlock);
            return;
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        for (int i = first; i < leaf; i++) {
            index.bucket(i).write(i, out);
            writtenEntries += index.bucket(i).size();
        }
        write(out.array(), this::writeNextBlock);
    }

    private void publish() {
        submit(
                file -> {
                    file.sync();
                    environment.disk().rename(path + ".tmp", path);
                    environment.disk().syncDirectory(options.log().directory());
                },
                this::finish);
    }

    private void finish() {
        lastMark = mark;
        lastBytes = bytes;
        lastAtMillis = environment.clock().wallMillis();
        lastMillis = (environment.clock().monotonicNanos() - startedNanos) / Clock.NANOS_PER_MILLI;
        lastError = "";
        end("Wrote a snapshot of " + bytes + " bytes.");
    }

    private void abandon(IOException failure) {
        markedDue |= wasMarkedDue;
        lastError = String.valueOf(failure.getMessage());
        worker.submit(
                () -> {
                    environment.disk().delete(path + ".tmp");
                    return true;
                },
                deleted -> {},
                ignored -> {});
        end("The snapshot failed: " + lastError);
    }

    private void end(String outcome) {
        running = false;
        List<Consumer<String>> callbacks = List.copyOf(waiting);
        waiting.clear();
        callbacks.forEach(listener -> listener.accept(outcome));
    }
}
