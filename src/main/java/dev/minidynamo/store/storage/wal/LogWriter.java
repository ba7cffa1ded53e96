package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.GroupCommitQueue.QueuedRecord;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a log that runs on its worker: it writes the current segment and the manifest.
 *
 * <p>If the disk is full, the partly written batch is cut off, and its records are refused. After
 * any other error, the content of the file is unknown, and the node ends (Rebello et al., USENIX
 * ATC 2020).
 *
 * <p>NFS may report a full disk or quota only at the sync, and the text of the error is the only
 * sign of it. The node does not end then. Synced bytes never change, so they are safe, but a second
 * sync would not save the later ones. So the records that are not acknowledged yet are cut off, and
 * their clients get 507. Records that were acknowledged before their sync are written again from
 * the {@link UnsyncedTail}.
 */
final class LogWriter {

    private final NodeEnvironment environment;
    private final LogOptions options;
    private final SegmentFiles files;
    private final ChecksummedFile manifestFile;
    private final DiskSpaceReserve reserve;
    private SegmentManifest manifest;
    private DiskFile active;
    private RecordFrame frame;
    private long offset;
    private long allocated;
    private long sequence;

    /**
     * Whether a part of a refused batch is still in the file, because the full disk also refused to
     * cut it off.
     */
    private boolean hasPartialBatch;

    private final UnsyncedTail unsynced;

    /**
     * The result of a batch.
     *
     * @param diskFull whether the whole batch was refused
     * @param written tasks that report the position of each record to its caller
     * @param newSegment the segment that was begun for this batch, or null
     */
    record Outcome(
            boolean diskFull,
            List<Runnable> written,
            LogPosition end,
            long syncNanos,
            @Nullable SegmentReader newSegment,
            UnsyncedTail.@Nullable Batch unsynced) {}

    LogWriter(
            NodeEnvironment environment,
            LogOptions options,
            DiskSpaceReserve reserve,
            LogRecovery.RecoveredLog recovered) {
        this.environment = environment;
        this.options = options;
        this.files = new SegmentFiles(environment.disk(), options.directory());
        this.manifestFile = LogSegmentFinder.file(environment, options);
        this.reserve = reserve;
        this.manifest = recovered.manifest();
        this.active = recovered.active();
        this.frame = new RecordFrame(manifest.header(manifest.last()));
        this.offset = recovered.end().offset();
        this.allocated = recovered.allocated();
        this.sequence = recovered.end().sequence();
        this.unsynced = recovered.unsynced();
    }

    private LogPosition end() {
        return new LogPosition(manifest.last().id(), offset, sequence);
    }

    /**
     * Writes a batch, in a new segment if {@code rotate} is set. {@link RecordFrame} explains the
     * watermark.
     *
     * @param spaceShort whether the batch lives on the space of the {@link DiskSpaceReserve}
     */
    Outcome write(List<QueuedRecord> batch, long watermark, boolean rotate, boolean spaceShort)
            throws IOException {
        SegmentReader newSegment = null;
        List<Runnable> written = new ArrayList<>();
        ByteBuffer records;
        long syncNanos;
        try {
            prepareWrite(batch);
            if (rotate) {
                newSegment = rotate();
            }
            records = encode(batch, watermark, written);
            if (spaceShort) {
                reserve.requireRoomFor(offset + records.limit() - allocated);
            } else {
                grow(offset + records.limit());
            }
            active.write(offset, records);
            syncNanos = options.sync() instanceof SyncMode.Always ? sync() : 0;
        } catch (DiskFullException full) {
            cutPartialBatch();
            return new Outcome(true, List.of(), end(), 0, newSegment, unsynced.newest());
        }
        if (options.sync() instanceof SyncMode.Interval) {
            unsynced.add(offset, records);
        }
        offset += records.limit();
        allocated = Math.max(allocated, offset);
        sequence += batch.size();
        return new Outcome(false, written, end(), syncNanos, newSegment, unsynced.newest());
    }

    private void prepareWrite(List<QueuedRecord> batch) throws IOException {
        if (hasPartialBatch) {
            cutTail();
            hasPartialBatch = false;
        }
        if (unsynced.bytes() > 0 && unsynced.bytes() + maxBytesOf(batch) > UnsyncedTail.MAX_BYTES) {
            sync();
        }
    }

    /**
     * Cuts off the part of a refused batch that is already in the file. If the full disk refuses
     * this too, the next write tries it again first.
     */
    private void cutPartialBatch() throws IOException {
        hasPartialBatch = true;
        try {
            cutTail();
        } catch (DiskFullException stillFull) {
            return;
        }
        hasPartialBatch = false;
    }

    private static int maxBytesOf(List<QueuedRecord> batch) {
        return batch.stream().mapToInt(QueuedRecord::maxFrameBytes).sum();
    }

    private ByteBuffer encode(List<QueuedRecord> batch, long watermark, List<Runnable> written) {
        ByteBuffer out = ByteBuffer.allocate(maxBytesOf(batch));
        for (QueuedRecord record : batch) {
            long at = offset + out.position();
            long position = LogPosition.position(manifest.last().id(), at);
            long number = sequence + written.size();
            int bytes = frame.encode(out, at, number, watermark, record.payload());
            written.add(() -> record.durable().at(position, bytes));
        }
        return out.flip();
    }

    /**
     * Extends the segment with zeros in large steps, so that most syncs need not write a new file
     * length.
     */
    private void grow(long needed) throws IOException {
        long target = Math.min(allocated + options.growBytes(), options.segmentBytes());
        if (needed <= allocated || target <= needed) {
            return;
        }
        try {
            SegmentFiles.fillWithZeros(active, allocated, target);
        } catch (DiskFullException full) {
            active.truncate(allocated);
            return;
        }
        allocated = target; // not within the try, where the compiler for browsers sets it too early
    }

    private void cutTail() throws IOException {
        active.truncate(offset);
        sync();
        allocated = offset;
    }

    /** Syncs what has been written; returns how long it took, in nanoseconds. */
    long sync() throws IOException {
        long start = environment.clock().monotonicNanos();
        try {
            unsynced.sync(active);
        } catch (DiskFullException full) {
            if (options.sync() instanceof SyncMode.Os) {
                // The unsynced records may be lost, because there is no copy to write again.
                throw new IOException(full.getMessage(), full);
            }
            throw full;
        }
        return environment.clock().monotonicNanos() - start;
    }

    private SegmentReader rotate() throws IOException {
        if (active.size() < offset) {
            // The end of the file is missing, for example because it was copied while the node ran.
            SegmentFiles.fillWithZeros(active, active.size(), offset);
        }
        cutTail();
        SegmentManifest rotated = manifest.rotated(end());
        SegmentHeader header = rotated.header(rotated.last());
        DiskFile file = files.create(header);
        try {
            manifestFile.write(options.version(), rotated.encode());
        } catch (DiskFullException full) {
            file.close();
            throw full;
        }
        manifest = rotated;
        active = file;
        frame = new RecordFrame(header);
        offset = SegmentHeader.BYTES;
        allocated = offset;
        return new SegmentReader(header, file);
    }

    /**
     * Removes the segments before {@code segment} from the manifest, then deletes them. Does
     * nothing if the disk is too full to write the manifest, or to sync the records that compaction
     * has copied.
     */
    SegmentManifest dropBefore(long segment) throws IOException {
        SegmentManifest before = manifest;
        long first = Math.min(segment, before.last().id());
        if (first == before.firstId()) {
            return before;
        }
        try {
            sync(); // Compaction's copies of live records must be durable, whatever the mode.
        } catch (DiskFullException full) {
            return before;
        }
        if (replaceManifest(before.without(first))) {
            for (SegmentManifest.Segment each : before.segments()) {
                if (each.id() < first) {
                    environment.disk().delete(files.path(each.id()));
                }
            }
            environment.disk().syncDirectory(options.directory());
        }
        return manifest;
    }

    /**
     * Adds damage to the manifest, so that it is not reported again. If the disk is too full for
     * this, the next start reports the damage again.
     */
    void acknowledge(List<RecoveryResult.Damage> damage) throws IOException {
        List<SegmentManifest.Gap> gaps =
                damage.stream()
                        .filter(d -> d.segment() >= manifest.firstId())
                        .map(d ->
                                new SegmentManifest.Gap(
                                        d.segment(), d.fromOffset(), d.toOffset(), d.toSequence()))
                        .toList();
        replaceManifest(manifest.withGaps(gaps));
    }

    /**
     * Writes the manifest. If the disk is full, deletes the {@link DiskSpaceReserve} and tries
     * again; returns false if there is no reserve to delete.
     */
    private boolean replaceManifest(SegmentManifest next) throws IOException {
        try {
            manifestFile.write(options.version(), next.encode());
        } catch (DiskFullException full) {
            return reserve.release() && replaceManifest(next);
        }
        manifest = next;
        return true;
    }
}
