package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.ReserveState.Event;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A file that reserves disk space for urgent writes (promise P9). It is deleted when the disk is
 * full and the delete of a key, a compaction or one of the node's small files needs the space.
 *
 * <p>All logs of a node share the reserve. Once the disk has refused a write, the node accepts only
 * urgent records. Every second, it checks whether the disk has room for the reserve and, in
 * addition, for some records. If so, it creates the reserve again and accepts all records. Without
 * the additional room, it does not create the reserve, because this could take the last space from
 * other nodes on the same disk.
 *
 * <p>{@link ReserveState} has the states, and {@link ReserveFile} does the work on the disk.
 */
public final class DiskSpaceReserve {

    /** Writes resume within this time after an operator has freed space. */
    private static final long PROBE_MILLIS = 1000;

    /**
     * The size of the reserve, divided by this number, is the space that logs leave free for the
     * node's small files: 256 KiB in production.
     */
    private static final long SMALL_FILES_DIVISOR = 256;

    /** The minimum space that logs leave free for the small files, unless the reserve is tiny. */
    private static final long MIN_SMALL_FILES_BYTES = 4 << 10;

    private final NodeEnvironment environment;
    private final LogOptions options;
    private final Disk disk;
    private final ReserveFile file;

    private ReserveState state = ReserveState.HAS_ROOM;

    /** The monotonic time at which a check has last found room again. */
    private long roomSinceMillis = Long.MIN_VALUE / 2;

    private boolean nearlyFull;
    private boolean measuring;
    private boolean stopped;

    /**
     * Prepares a reserve of {@code options.reserveBytes()} bytes in the log's directory. The file
     * is created after {@link #start}.
     */
    public DiskSpaceReserve(NodeEnvironment environment, LogOptions options) {
        this.environment = environment;
        this.options = options;
        this.disk = environment.disk();
        this.file = new ReserveFile(environment, options);
    }

    // ---- on the event loop

    public void start() {
        if (options.reserveBytes() > 0) {
            apply(Event.STARTED);
            probe();
        }
    }

    public void stop() {
        stopped = true;
    }

    public boolean isShort() {
        return state.isShort();
    }

    /**
     * Whether the disk is full, or was so at one of the last checks. A disk with room for only a
     * few records takes them after each check, and is full again a moment later.
     */
    public boolean wasShortLately() {
        return isShort() || environment.clock().monotonicMillis() - roomSinceMillis < PROBE_MILLIS;
    }

    public long bytes() {
        return options.reserveBytes();
    }

    /** Whether the last {@link #measure} has found too little free space. */
    public boolean isNearlyFull() {
        return nearlyFull;
    }

    /** Finds out on a worker whether the disk has more than so many free bytes. */
    public void measure(long minFreeBytes) {
        if (minFreeBytes > 0 && !measuring) {
            measuring = true;
            environment
                    .backgroundWorker()
                    .submit(
                            disk::usableBytes,
                            free -> {
                                measuring = false;
                                nearlyFull = isShort() || free <= minFreeBytes;
                            },
                            _ -> measuring = false);
        }
    }

    /**
     * Whether a compaction may go on to copy so many bytes. On a full disk, they must fit into the
     * rest of the reserve. Otherwise, the compaction would free nothing, and would take the space
     * that is needed to delete keys and to remove hints.
     */
    public boolean mayCopy(long bytes) {
        return !isShort() || options.reserveBytes() == 0 || bytes <= bytesForRecords();
    }

    /**
     * Returns how many bytes of the reserve would be left for records after a compaction has copied
     * a whole segment; negative if the copy does not fit.
     */
    public long bytesBesidesASegment() {
        return bytesForRecords() - options.segmentBytes();
    }

    /** Returns the most space that a full disk needs before it takes all records again. */
    public long missingBytes() {
        return file.missingBytes() + file.minRoomBytes();
    }

    private long bytesForRecords() {
        return file.leftBytes() - 2 * smallFilesBytes();
    }

    private long smallFilesBytes() {
        return Math.min(
                bytes() / 4, Math.max(MIN_SMALL_FILES_BYTES, bytes() / SMALL_FILES_DIVISOR));
    }

    /**
     * Handles a write that the full disk has refused. From now on, only urgent records are
     * accepted. If the write is urgent, {@code worker} deletes the reserve before its next job.
     *
     * @param worker the worker that tried the write
     * @return whether the reserve is deleted now, so that the write can be tried again
     */
    boolean onDiskFull(boolean urgent, DiskWorker worker) {
        boolean release = urgent && state != ReserveState.RELEASED && options.reserveBytes() > 0;
        apply(release ? Event.URGENT_WRITE_REFUSED : Event.DISK_FULL);
        if (release) {
            worker.submit(file::delete, done -> {}, failure -> {});
        }
        return release;
    }

    /** Runs a job that writes. If the disk is full, deletes the reserve and runs the job again. */
    public <T> void writeUrgently(
            DiskWorker worker,
            DiskWorker.Job<T> job,
            Consumer<T> written,
            Consumer<IOException> failed) {
        worker.submit(
                job,
                written,
                failure -> {
                    if (failure instanceof DiskFullException && onDiskFull(true, worker)) {
                        worker.submit(job, written, failed);
                    } else {
                        failed.accept(failure);
                    }
                });
    }

    /**
     * Treats the disk as full if a job on a worker has deleted the reserve. This keeps ordinary
     * records from taking the space of the reserve.
     */
    void checkIfDeleted() {
        if (file.wasDeleted()) {
            apply(Event.DISK_FULL);
        }
    }

    /** Changes the state, and schedules the check that a disk without room needs. */
    private void apply(Event event) {
        boolean checkIsPending = state != ReserveState.HAS_ROOM && event != Event.FOUND_NO_ROOM;
        state = state.after(event);
        if (state.isShort() && !checkIsPending) {
            environment.scheduler().after(PROBE_MILLIS, this::probe);
        }
    }

    private void probe() {
        if (!stopped) {
            boolean wasFull = isShort();
            environment
                    .logWorker()
                    .submit(
                            () -> file.restore(wasFull),
                            this::onProbed,
                            failure -> onProbed(false));
        }
    }

    private void onProbed(boolean hasRoom) {
        if (isShort() && hasRoom) {
            roomSinceMillis = environment.clock().monotonicMillis();
        }
        apply(hasRoom ? Event.FOUND_ROOM : Event.FOUND_NO_ROOM);
        checkIfDeleted();
    }

    // ---- on a worker

    /**
     * Checks that a log may grow on a disk that is short of space. If deletes and compaction took
     * the last of it, the node could not write its clock file, and so could not coordinate writes.
     */
    public void requireRoomFor(long bytes) throws IOException {
        if (bytes > 0 && disk.usableBytes() < bytes + smallFilesBytes()) {
            throw new DiskFullException("the disk is full");
        }
    }

    /** Whether the file is there, so that its deletion would make room. */
    public boolean exists() throws IOException {
        return file.exists();
    }

    /** Deletes the reserve; returns false if there was none. */
    boolean release() throws IOException {
        return file.delete();
    }
}
