package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Creates and deletes the file of the {@link DiskSpaceReserve}. The methods that use the disk run
 * on a worker.
 *
 * <p>The file contains random bytes, because a file system that compresses files reserves no space
 * for zeros. The same {@value #STEP_BYTES} bytes are repeated, because it takes long to generate
 * random bytes.
 */
final class ReserveFile {

    /**
     * The number of random bytes that the file repeats. It is a prime number, so that no two blocks
     * of the file are equal, and a file system cannot save space by storing equal blocks once.
     */
    private static final int STEP_BYTES = 1_000_003;

    private final NodeEnvironment environment;
    private final LogOptions options;
    private final Disk disk;
    private final String path;

    /**
     * How much of the reserve is still there, as the file or as free space, at the last check.
     * Other programs can take the space that the file has freed. Written on the worker.
     */
    private volatile long leftBytes;

    /**
     * How much of the reserve the disk has refused at the last check, although it had reported
     * enough free space. A quota has this effect. Written on the worker.
     */
    private volatile long refusedBytes;

    /** Whether a worker has deleted the file since the last check began. */
    private volatile boolean deleted;

    ReserveFile(NodeEnvironment environment, LogOptions options) {
        this.environment = environment;
        this.options = options;
        this.disk = environment.disk();
        this.path = options.directory() + "/reserve";
        this.leftBytes = options.reserveBytes();
    }

    long leftBytes() {
        return leftBytes;
    }

    /** Returns how much space the reserve lacked at the last check. */
    long missingBytes() {
        return Math.max(options.reserveBytes() - leftBytes, refusedBytes);
    }

    boolean wasDeleted() {
        return deleted;
    }

    /** Returns the room that the disk needs besides the reserve, before it takes all records. */
    long minRoomBytes() {
        return options.segmentBytes() / 16;
    }

    /**
     * Creates the reserve if it is missing.
     *
     * @param wasFull whether the disk has refused a write. If so, a test file is written too,
     *     because a quota may refuse writes although the disk has room.
     * @return whether there is room for some records besides the reserve
     */
    boolean restore(boolean wasFull) throws IOException {
        deleted = false;
        long room = minRoomBytes();
        long missing = isComplete() ? 0 : options.reserveBytes();
        // The smaller reserve of an older release is overwritten, so its space counts as free.
        long usable =
                Math.min(disk.usableBytes(), missing + room) + (missing > 0 ? fileBytes() : 0);
        leftBytes = options.reserveBytes() - Math.max(0, missing - usable);
        boolean seemsToFit = usable >= missing + room;
        refusedBytes = seemsToFit && missing > 0 ? fill(path, missing) : 0;
        if (!seemsToFit || refusedBytes > 0) {
            return false;
        }
        boolean hasRoom = !wasFull || fill(path + ".tmp", room) == 0;
        disk.delete(path + ".tmp");
        if (!hasRoom && missing > 0) { // It counts as released, so no urgent write would delete it.
            disk.delete(path);
        }
        disk.syncDirectory(options.directory());
        return hasRoom;
    }

    /**
     * Creates a file of {@code bytes} random bytes. If the disk is full, deletes the file.
     *
     * @return how many of the bytes did not fit; all of them if only the sync has failed
     */
    private long fill(String file, long bytes) throws IOException {
        long at = 0;
        try (DiskFile filled = disk.open(file)) {
            byte[] random = new byte[(int) Math.min(STEP_BYTES, bytes)];
            environment.random().nextBytes(random);
            for (; at < bytes; at += random.length) {
                int length = (int) Math.min(random.length, bytes - at);
                filled.write(at, ByteBuffer.wrap(random, 0, length));
            }
            filled.sync();
            return 0;
        } catch (DiskFullException full) {
            disk.delete(file);
            return at < bytes ? bytes - at : bytes;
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

    boolean exists() throws IOException {
        return disk.exists(path);
    }

    /** Deletes the reserve; returns false if there was none. */
    boolean delete() throws IOException {
        boolean exists = disk.exists(path);
        disk.delete(path);
        if (exists) {
            deleted = true;
        }
        disk.syncDirectory(options.directory());
        return exists;
    }
}
