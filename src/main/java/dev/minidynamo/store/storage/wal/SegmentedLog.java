package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.LatencyWindow;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ports.RuntimeAssertions;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.storage.wal.GroupCommitQueue.QueuedRecord;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * An append-only log in segments, with a checksum for each record and group commit.
 *
 * <p>After {@link #start}, all methods are called on the event loop. While the worker writes and
 * syncs one batch, new records wait. They form the next batch, which takes one write and one sync.
 * Records are acknowledged in the order of their appends, as soon as they are as durable as {@link
 * SyncMode} says.
 *
 * <p>After a failed write or sync, no record is acknowledged any more, and {@link
 * NodeEnvironment#fatal} is called once (promise P10). A full disk does not count as a failure.
 */
public final class SegmentedLog {

    private static final String DISK_FULL = "the disk is full";

    /**
     * The pause before a sync that a full disk has refused is tried again. A full disk seldom has
     * room again sooner.
     */
    private static final long SYNC_RETRY_MILLIS = 1_000;

    /** Enough for a 99th percentile, and few enough to show the present state of the disk. */
    private static final int SYNCS_PER_LATENCY_PERIOD = 1024;

    private final NodeEnvironment environment;
    private final DiskWorker worker;
    private final LogOptions options;
    private final LogWriter writer;
    private final RecoveryResult recovery;
    private final long recoveredRecords;
    private final Map<Long, SegmentReader> readers;
    private final DiskSpaceReserve reserve;
    private final GroupCommitQueue queue;
    private final LatencyWindow syncLatencies = new LatencyWindow();
    private final List<Runnable> afterRotation = new ArrayList<>();
    private final List<Runnable> afterSync = new ArrayList<>();
    private Scheduler.@Nullable Timer syncTimer;
    private SegmentManifest manifest;
    private LogPosition end;
    private LogPosition durable;

    /** The records of the last segment that are acknowledged, but may not be synced. */
    private UnsyncedTail.@Nullable Batch unsynced;

    private long appended;
    private long batches;
    private boolean busy;
    private long busySinceNanos;
    private boolean failed;
    private boolean closedUnsynced;
    private @Nullable Runnable afterClose;

    /** Called on the event loop once a record is as durable as {@link SyncMode} says. */
    public interface Durable {

        /** Receives the record's {@link LogPosition#position} and its length on disk. */
        void at(long position, int frameBytes);
    }

    /** Called on the event loop if a record was refused and is not part of the log. */
    public interface Refused {

        /** Receives the reason: the disk is full, or too many bytes wait to be written. */
        void because(boolean diskFull, String reason);
    }

    /**
     * Opens the log of a directory, or creates it if there is none. Runs on {@code worker}, the
     * only one that writes the log. Records can be appended after {@link #start}.
     */
    public SegmentedLog(
            NodeEnvironment environment,
            DiskWorker worker,
            DiskSpaceReserve reserve,
            LogOptions options,
            LogOpenRequest request,
            LogOpenRequest.Replay replay)
            throws IOException {
        LogRecovery.RecoveredLog recovered =
                new LogRecovery(environment, reserve, options, request, replay).recover();
        this.environment = environment;
        this.worker = worker;
        this.reserve = reserve;
        this.options = options;
        this.recovery = recovered.recovery();
        this.manifest = recovered.manifest();
        this.readers = recovered.readers();
        this.end = recovered.end();
        this.durable = recovered.durable();
        this.unsynced = recovered.unsynced().newest();
        this.recoveredRecords = recovered.end().sequence();
        this.writer = new LogWriter(environment, options, reserve, recovered);
        this.queue = new GroupCommitQueue(options);
    }

    /** Starts the periodic sync, if there is one. From now on, only the event loop uses the log. */
    public void start() {
        if (options.sync() instanceof SyncMode.Interval interval) {
            syncTimer = environment.scheduler().every(interval.millis(), this::syncNow);
        } else if (owesSync()) {
            syncTimer = environment.scheduler().every(SYNC_RETRY_MILLIS, this::syncNow);
        }
    }

    /**
     * Whether the records that were found at the start still have to be synced, because the disk
     * was full. This applies only to {@link SyncMode.Always}. Until they are synced, no write may
     * be acknowledged on the grounds that the log already has it.
     */
    public boolean owesSync() {
        return options.sync() instanceof SyncMode.Always && !isSynced();
    }

    public RecoveryResult recovery() {
        return recovery;
    }

    /**
     * Appends a record. Calls either {@code written} or {@code refused} once, unless a write or
     * sync of the log has failed.
     *
     * @param payload 1 byte to 8 MiB, which must not be modified any more
     * @param urgent whether the record may use the {@link DiskSpaceReserve} when the disk is full
     */
    public void append(byte[] payload, boolean urgent, Durable written, Refused refused) {
        RuntimeAssertions.check(
                payload.length > 0 && payload.length <= RecordFrame.MAX_PAYLOAD,
                "a record has 1 byte to 8 MiB");
        RuntimeAssertions.check(afterClose == null, "nothing is appended to a closed log");
        if (reserve.isShort() && !urgent) {
            environment.scheduler().execute(() -> refused.because(true, DISK_FULL));
        } else if (queue.offer(new QueuedRecord(payload, urgent, written, refused))) {
            writeSoon();
        } else {
            environment
                    .scheduler()
                    .execute(() -> refused.because(false, "too much waits for the disk"));
        }
    }

    /** Returns the payload of an appended or replayed record; null if it cannot be read. */
    public @Nullable ByteBuffer read(long position, int frameBytes) {
        return deferredRead(position, frameBytes).get();
    }

    /** Returns a function that reads the record later, on any thread. */
    public Supplier<@Nullable ByteBuffer> deferredRead(long position, int frameBytes) {
        SegmentReader reader = readers.get(LogPosition.segmentOf(position));
        UnsyncedTail.Batch tail =
                LogPosition.segmentOf(position) == end.segment() ? unsynced : null;
        return () -> reader == null ? null : reader.read(position, frameBytes, tail);
    }

    /** Whether the log still has the segment of this position. */
    public boolean holds(long position) {
        return readers.containsKey(LogPosition.segmentOf(position));
    }

    /** Returns the duration of the current write so far; 0 if there is none. */
    public long writingNanos() {
        return busy ? environment.clock().monotonicNanos() - busySinceNanos : 0;
    }

    public LogPosition end() {
        return end;
    }

    public LogPosition durable() {
        return durable;
    }

    /**
     * Counts the records that were ever synced, or found at the start. Unlike {@link #durable}, it
     * does not fall back at a start on a full disk.
     */
    public long syncedOrRecoveredRecords() {
        return Math.max(recoveredRecords, durable.sequence());
    }

    SegmentManifest manifest() {
        return manifest;
    }

    public boolean isClosed() {
        return afterClose != null;
    }

    public long firstSegment() {
        return manifest.firstId();
    }

    /** Begins a new segment if the last has records and there is room. Always runs {@code done}. */
    public void rotate(Runnable done) {
        afterRotation.add(done);
        writeSoon();
    }

    /**
     * Deletes the segments before {@code segment}, but never the one being written. {@code done}
     * receives the number of deleted segments, which is 0 if a full disk prevents the deletion.
     */
    public void dropBefore(long segment, IntConsumer done) {
        if (afterClose != null) {
            return;
        }
        worker.submit(
                () -> writer.dropBefore(segment),
                remaining -> {
                    int dropped = manifest.segments().size() - remaining.segments().size();
                    manifest = remaining;
                    reserve.checkIfDeleted();
                    List<SegmentReader> obsolete = new ArrayList<>(readers.values());
                    obsolete.removeIf(reader -> reader.header().segment() >= remaining.firstId());
                    obsolete.forEach(reader -> readers.remove(reader.header().segment()));
                    closeLater(obsolete, () -> {});
                    done.accept(dropped);
                },
                this::fail);
    }

    private void closeLater(List<SegmentReader> obsolete, Runnable done) {
        worker.submit(
                () -> {
                    for (SegmentReader reader : obsolete) {
                        reader.file().close();
                    }
                    return true;
                },
                closedNow -> done.run(),
                this::fail);
    }

    /** Keeps the next opening from reporting this damage again. Called before {@link #start}. */
    public void acknowledgeDamage() throws IOException {
        if (!recovery.damage().isEmpty()) {
            writer.acknowledge(recovery.damage());
        }
    }

    /** Syncs all written records, whatever the sync mode; then runs {@code done}. */
    public void sync(Runnable done) {
        if (afterClose == null) {
            Runnable later =
                    () -> environment.scheduler().after(SYNC_RETRY_MILLIS, () -> sync(done));
            worker.submit(writer::sync, nanos -> done.run(), failure -> syncFailed(failure, later));
        }
    }

    /**
     * Handles a failed sync. If the disk is full, no record is lost ({@link UnsyncedTail}): deletes
     * the {@link DiskSpaceReserve} to make room, and runs {@code full}.
     */
    private void syncFailed(IOException failure, Runnable full) {
        if (failure instanceof DiskFullException) {
            reserve.onDiskFull(true, worker);
            full.run();
        } else {
            fail(failure);
        }
    }

    /** Runs {@code done} once all written records are synced; with {@link SyncMode.Os}, at once. */
    public void whenSynced(Runnable done) {
        if (syncTimer == null || isSynced()) {
            done.run();
            return;
        }
        afterSync.add(done);
        if (afterSync.size() == 1) {
            syncNow();
        }
    }

    private boolean isSynced() {
        return durable.sequence() == end.sequence();
    }

    private void syncNow() {
        if (!isSynced() && !failed && afterClose == null) {
            LogPosition upTo = end;
            worker.submit(
                    writer::sync,
                    nanos -> onSynced(upTo, nanos),
                    failure -> syncFailed(failure, () -> {})); // the next interval tries again
        }
    }

    private void onSynced(LogPosition upTo, long nanos) {
        syncLatencies.record(nanos);
        if (syncLatencies.count() % SYNCS_PER_LATENCY_PERIOD == 0) {
            syncLatencies.roll();
        }
        if (upTo.position() > durable.position()) {
            durable = upTo;
        }
        if (isSynced()) {
            unsynced = null;
        }
        runAfterSync();
    }

    /**
     * Runs the tasks that wait for a sync. The worker does its jobs in order, so the last sync has
     * covered all records for which these tasks wait.
     */
    private void runAfterSync() {
        List<Runnable> callbacks = List.copyOf(afterSync);
        afterSync.clear();
        callbacks.forEach(Runnable::run);
    }

    public long bytes() {
        return manifest.sealedBytes() + end.offset();
    }

    public boolean isSpaceShort() {
        return reserve.isShort();
    }

    public long recordBytes() {
        return bytes() - (long) readers.size() * SegmentHeader.BYTES;
    }

    /** Writes the next batch after the waiting tasks of the event loop, which may append more. */
    private void writeSoon() {
        if (!busy && !failed) {
            busy = true;
            busySinceNanos = environment.clock().monotonicNanos();
            environment.scheduler().execute(this::takeBatch);
        }
    }

    private void takeBatch() {
        if (queue.size() == 0 && afterRotation.isEmpty()) {
            busy = false;
            finishClose();
            return;
        }
        boolean requested = !afterRotation.isEmpty() && end.offset() != SegmentHeader.BYTES;
        List<QueuedRecord> fitting = requested ? List.of() : queue.take(end.offset());
        boolean rotate = requested || (fitting.isEmpty() && queue.size() > 0);
        List<QueuedRecord> batch = rotate ? queue.take(SegmentHeader.BYTES) : fitting;
        long watermark = rotate ? end.sequence() : durable.sequence();
        List<Runnable> rotated = List.copyOf(afterRotation);
        afterRotation.clear();
        boolean spaceShort = reserve.isShort();
        worker.submit(
                () -> writer.write(batch, watermark, rotate, spaceShort),
                outcome -> onWritten(batch, rotated, outcome),
                this::fail);
    }

    private void onWritten(
            List<QueuedRecord> batch, List<Runnable> rotated, LogWriter.Outcome outcome) {
        if (failed) {
            return;
        }
        SegmentReader newSegment = outcome.newSegment();
        if (newSegment != null) {
            manifest = manifest.rotated(end);
            readers.put(newSegment.header().segment(), newSegment);
            durable = newSegment.header().start();
        }
        end = outcome.end();
        unsynced = outcome.unsynced();
        if (newSegment != null) {
            runAfterSync(); // A rotation syncs too, and may leave nothing for the next sync.
        }
        if (!outcome.diskFull()) {
            batches += batch.isEmpty() ? 0 : 1;
            appended += batch.size();
            if (options.sync() instanceof SyncMode.Always) {
                onSynced(end, outcome.syncNanos());
            }
            outcome.written().forEach(Runnable::run);
        } else {
            refuse(batch, !rotated.isEmpty());
        }
        rotated.forEach(Runnable::run);
        busy = false;
        writeSoon();
    }

    /** Refuses records on a full disk. Rotations are urgent, because compaction begins with one. */
    private void refuse(List<QueuedRecord> batch, boolean rotation) {
        List<QueuedRecord> waiting = queue.drainWith(batch);
        boolean retry =
                reserve.onDiskFull(
                        rotation || waiting.stream().anyMatch(QueuedRecord::urgent), worker);
        for (QueuedRecord record : waiting) {
            if (record.urgent() && retry) {
                queue.add(record);
            } else {
                record.refused().because(true, DISK_FULL);
            }
        }
    }

    private void fail(IOException cause) {
        if (!failed) {
            failed = true;
            environment
                    .fatal()
                    .accept(
                            "The log in "
                                    + options.directory()
                                    + " could not be written ("
                                    + cause.getMessage()
                                    + "). Nothing more is acknowledged.");
        }
    }

    public LogStatus status() {
        return new LogStatus(
                readers.size(),
                bytes(),
                appended,
                batches,
                syncLatencies.count(),
                1000 * syncLatencies.micros(50),
                1000 * syncLatencies.micros(99),
                queue.size(),
                queue.bytes(),
                reserve.isShort(),
                failed);
    }

    /** Writes and syncs the waiting records, closes the files, then runs {@code done}. */
    public void close(Runnable done) {
        afterClose = done;
        if (syncTimer != null) {
            syncTimer.cancel();
        }
        writeSoon();
    }

    private void finishClose() {
        Runnable done = afterClose;
        if (done != null) {
            busy = true;
            Runnable close = () -> closeLater(List.copyOf(readers.values()), done);
            Runnable closeUnsynced =
                    () -> {
                        closedUnsynced = !isSynced();
                        close.run();
                    };
            worker.submit(
                    writer::sync,
                    nanos -> close.run(),
                    failure -> syncFailed(failure, closeUnsynced));
        }
    }

    /** Whether {@link #close} has left acknowledged records unsynced, because the disk is full. */
    public boolean hasClosedUnsynced() {
        return closedUnsynced;
    }
}
