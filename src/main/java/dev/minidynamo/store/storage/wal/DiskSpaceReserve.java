package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;

import java.io.IOException;
import java.nio.ByteBuffer;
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
 * <p>The file contains random bytes, because a file system that compresses files reserves no space
 * for zeros. The same {@value #STEP_BYTES} bytes are repeated, because it takes long to generate
 * random bytes.
 */
public final class DiskSpaceReserve {

    /** Writes resume within this time after an operator has freed space. */
    private static final long PROBE_MILLIS = 1000;

    /** Logs leave one part in so many to the small files of the node: 256 KiB in production. */
    private static final long SMALL_FILES_DIVISOR = 256;

    /** They leave at least this much, unless the reserve is tiny. */
    private static final long MIN_SMALL_FILES_BYTES = 4 << 10;

    /**
     * The number of random bytes that the file repeats. It is a prime number, so that no two blocks
     * of the file are equal, and a file system cannot save space by storing equal blocks once.
     */
    private static final int STEP_BYTES = 1_000_003;

    private final NodeEnvironment environment;
    private final LogOptions options;
    private final Disk disk;
    private final String path;
    private boolean spaceShort;

    /** The monotonic time at which a check has last found room again. */
    private long roomSinceMillis = Long.MIN_VALUE / 2;

    private boolean nearlyFull;
    private boolean measuring;
    private boolean probing;
    private boolean released;
    private boolean stopped;

    /**
     * How much of the reserve is still there, as the file or as free space, at the last check.
     * Other programs can take the space that the file has freed. Written on the worker.
     */
    private volatile long leftBytes;

    /** Whether a worker has deleted the file since the last check began. */
    private volatile boolean deleted;

    /**
     * Prepares a reserve of {@code options.reserveBytes()} bytes in the log's directory. The file
     * is created after {@link #start}.
     */
    public DiskSpaceReserve(NodeEnvironment environment, LogOptions options) {
        this.environment = environment;
        this.options = options;
        this.disk = environment.disk();
        this.path = options.directory() + "/reserve";
        this.leftBytes = options.reserveBytes();
    }

    // ---- on the event loop

    public void start() {
        if (options.reserveBytes() > 0) {
            probing = true;
            probe();
        }
    }

    public void stop() {
        stopped = true;
    }

    public boolean isShort() {
        return spaceShort;
    }

    /**
     * Whether the disk is full, or was so at one of the last checks. A disk with room for only a
     * few records takes them after each check, and is full again a moment later.
     */
    public boolean wasShortLately() {
        return spaceShort || environment.clock().monotonicMillis() - roomSinceMillis < PROBE_MILLIS;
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
                                nearlyFull = spaceShort || free <= minFreeBytes;
                            },
                            _ -> measuring = false);
        }
    }

    /**
     * Whether a compaction may go on to copy so many bytes. If they do not fit into the rest of the
     * reserve, it would free nothing, and would take the space that deletes and the ends of hints
     * need.
     */
    public boolean mayCopy(long bytes) {
        return !spaceShort || options.reserveBytes() == 0 || bytes <= bytesForRecords();
    }

    /** Returns what is left besides the copy of a whole segment; negative if that does not fit. */
    public long bytesBesidesASegment() {
        return bytesForRecords() - options.segmentBytes();
    }

    /** Returns the most space that a full disk needs before it takes all records again. */
    public long missingBytes() {
        return options.reserveBytes() - leftBytes + minRoomBytes();
    }

    private long minRoomBytes() {
        return options.segmentBytes() / 16;
    }

    private long bytesForRecords() {
        return leftBytes - 2 * smallFilesBytes();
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
        spaceShort = true;
        probeLater();
        if (!urgent || released || options.reserveBytes() == 0) {
            return false;
        }
        released = true;
        worker.submit(this::release, done -> {}, failure -> {});
        return true;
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

    /** Keeps ordinary records from taking the space of the reserve, if a job has deleted it. */
    void checkIfDeleted() {
        if (deleted) {
            spaceShort = true;
            probeLater();
        }
    }

    private void probeLater() {
        if (!probing) {
            probing = true;
            environment.scheduler().after(PROBE_MILLIS, this::probe);
        }
    }

    private void probe() {
        if (!stopped) {
            boolean wasFull = spaceShort;
            environment
                    .logWorker()
                    .submit(() -> restore(wasFull), this::onProbed, failure -> onProbed(false));
        }
    }

    private void onProbed(boolean hasRoom) {
        probing = false;
        if (spaceShort && hasRoom) {
            roomSinceMillis = environment.clock().monotonicMillis();
        }
        spaceShort = !hasRoom;
        released &= !hasRoom;
        if (!hasRoom) {
            probeLater();
        }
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

    /**
     * Creates the reserve if it is missing.
     *
     * @param wasFull whether the disk has refused a write. If so, a test file is written too,
     *     because a quota may refuse writes although the disk has room.
     * @return whether there is room for some records besides the reserve
     */
    private boolean restore(boolean wasFull) throws IOException {
        deleted = false;
        long room = minRoomBytes();
        long missing = isComplete() ? 0 : options.reserveBytes();
        // The smaller reserve of an older release is overwritten, so its space counts as free.
        long usable =
                Math.min(disk.usableBytes(), missing + room) + (missing > 0 ? fileBytes() : 0);
        leftBytes = options.reserveBytes() - Math.max(0, missing - usable);
        if (usable < missing + room || (missing > 0 && !tryFill(path, missing))) {
            return false;
        }
        boolean hasRoom = !wasFull || tryFill(path + ".tmp", room);
        disk.delete(path + ".tmp");
        if (!hasRoom && missing > 0) { // It counts as released, so no urgent write would delete it.
            disk.delete(path);
        }
        disk.syncDirectory(options.directory());
        return hasRoom;
    }

    /**
     * Creates a file of {@code bytes} random bytes. If the disk is full, deletes the file and
     * returns false.
     */
    private boolean tryFill(String file, long bytes) throws IOException {
        try (DiskFile filled = disk.open(file)) {
            byte[] random = new byte[(int) Math.min(STEP_BYTES, bytes)];
            environment.random().nextBytes(random);
            for (long at = 0; at < bytes; at += random.length) {
                int length = (int) Math.min(random.length, bytes - at);
                filled.write(at, ByteBuffer.wrap(random, 0, length));
            }
            filled.sync();
            return true;
        } catch (DiskFullException full) {
            disk.delete(file);
            return false;
        }
    }

    /**
     * Whether the reserve exists in its full size. A reserve of zeros, which older versions
     * created, does not count.
     */
    private boolean isComplete() throws IOException {
        if (!disk.exists(path)) {
            return false;
        }
        try (DiskFile file = disk.open(path)) {
            long lastPage = Math.max(0, options.reserveBytes() - FileChunk.PAGE);
            return file.size() >= options.reserveBytes()
                    && FileChunk.usedEnd(file, lastPage) > lastPage;
        }
    }

    private long fileBytes() throws IOException {
        if (!exists()) {
            return 0;
        }
        try (DiskFile file = disk.open(path)) {
            return file.size();
        }
    }

    /** Whether the file is there, so that its deletion would make room. */
    public boolean exists() throws IOException {
        return disk.exists(path);
    }

    /** Deletes the reserve; returns false if there was none. */
    boolean release() throws IOException {
        boolean exists = disk.exists(path);
        disk.delete(path);
        if (exists) {
            deleted = true;
        }
        disk.syncDirectory(options.directory());
        return exists;
    }
}
