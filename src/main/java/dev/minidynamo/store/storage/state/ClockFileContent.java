package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.FileChunk;
import dev.minidynamo.store.storage.wal.LogPosition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The contents of the file {@code clock}, which a node writes about twice a second.
 *
 * <p>The file has two sectors with the same content. They are overwritten in place, one after the
 * other. So one of them is always intact, and most file systems need no new space for this.
 *
 * @param hlcUpperBound an upper bound of all timestamps that the node has given out (promise P8)
 * @param blank whether the data directory was created without data, and the node has not caught up
 *     with the other replicas since
 * @param durable the point up to which the log was synced. A bad record before it is damage; a bad
 *     record after it may be a write that a crash interrupted
 */
public record ClockFileContent(
        long hlcUpperBound,
        long aliveMillis,
        boolean synchronised,
        boolean blank,
        LogPosition durable) {

    public static final String PATH = "clock";

    public static final ClockFileContent NONE =
            new ClockFileContent(0, 0, false, false, LogPosition.START);

    /** The record of a new data directory. */
    public static final ClockFileContent BLANK =
            new ClockFileContent(0, 0, false, true, LogPosition.START);

    private static final int MAGIC = 0x4d44434b; // MDCK
    private static final int BYTES = 41;

    /** The smallest unit that a disk writes. */
    private static final int SECTOR = 512;

    /** Writes a record that {@link #encode} has encoded. */
    public static void write(Disk disk, byte[] record) throws IOException {
        byte[] bytes = ChecksummedFile.encode(MAGIC, ChecksummedFile.VERSION, record);
        try (DiskFile file = disk.open(PATH)) {
            if (file.size() < 2 * SECTOR) {
                file.write(0, ByteBuffer.allocate(2 * SECTOR));
            }
            for (int sector = 0; sector < 2; sector++) {
                file.write((long) sector * SECTOR, ByteBuffer.wrap(bytes));
                file.sync();
            }
        }
        // An earlier process may have created the file, and ended before it synced the directory.
        disk.syncDirectory("");
    }

    /** Reads the record; returns null if there is none or both copies are damaged or unreadable. */
    public static @Nullable ClockFileContent read(Disk disk) throws IOException {
        if (!disk.exists(PATH)) {
            return null;
        }
        try (DiskFile file = disk.open(PATH)) {
            ClockFileContent first = read(file, 0);
            return first == null ? read(file, SECTOR) : first;
        }
    }

    private static @Nullable ClockFileContent read(DiskFile file, long from) {
        int length = ChecksummedFile.encode(MAGIC, ChecksummedFile.VERSION, new byte[BYTES]).length;
        byte[] bytes = FileChunk.read(file, from, from + length).bytes();
        ChecksummedFile.Contents contents = ChecksummedFile.decode(MAGIC, bytes);
        return contents == null || contents.version() != ChecksummedFile.VERSION
                ? null
                : decode(contents.body());
    }

    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES).putLong(hlcUpperBound).putLong(aliveMillis);
        durable.write(out.put((byte) (synchronised ? 1 : blank ? 2 : 0)));
        return out.array();
    }

    public static @Nullable ClockFileContent decode(byte[] body) {
        if (body.length != BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        long upperBound = in.getLong();
        long alive = in.getLong();
        byte state = in.get();
        return new ClockFileContent(
                upperBound, alive, state == 1, state == 2, LogPosition.read(in));
    }

    ClockFileContent withDurable(LogPosition mark) {
        return new ClockFileContent(hlcUpperBound, aliveMillis, synchronised, blank, mark);
    }

    ClockFileContent withSynchronised(boolean value) {
        return new ClockFileContent(hlcUpperBound, aliveMillis, value, blank && !value, durable);
    }

    ClockFileContent withClock(long upperBound, long wallMillis) {
        return new ClockFileContent(
                Math.max(hlcUpperBound, upperBound), wallMillis, synchronised, blank, durable);
    }
}
