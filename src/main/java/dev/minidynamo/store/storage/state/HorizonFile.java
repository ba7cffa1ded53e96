package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The file with the {@link Horizon} of this node. */
public final class HorizonFile {

    private static final String NAME = "horizon";
    private static final int MAGIC = 0x4d44485a; // MDHZ
    private static final int BYTES = 2 * Long.BYTES;

    private final StateFileWriter fileWriter;
    private final ClockFile clockFile;

    private Horizon own;
    private Horizon durable;

    /**
     * The content for the file. This is the latest horizon for which the clock file on disk has
     * reached the time that its consent requires; see {@link #minAliveMillis}.
     */
    private Horizon covered;

    public HorizonFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            String directory,
            Horizon atStart,
            ClockFile clockFile) {
        this.clockFile = clockFile;
        own = atStart;
        durable = atStart;
        covered = atStart;
        ChecksummedFile file = file(environment.disk(), directory);
        fileWriter =
                new StateFileWriter(
                        environment,
                        reserve,
                        body -> write(file, body, reserve),
                        () -> encode(covered));
    }

    /** Returns the latest horizon, which may not be on disk yet. */
    public Horizon own() {
        return own;
    }

    public void save(Horizon next) {
        own = next;
        whenDurable(() -> {});
    }

    /**
     * Returns the earliest time that the clock file may contain, given this node's consent. With an
     * earlier time, the next start would take the folder for a backup. The wall clock alone is not
     * enough, because it may be minutes behind.
     */
    public long minAliveMillis() {
        return own.consented() + ClockFile.MARGIN_MILLIS;
    }

    public static ChecksummedFile file(Disk disk, String directory) {
        return new ChecksummedFile(disk, directory, NAME, MAGIC);
    }

    /** Whether a folder has the file. Folders of older releases do not. */
    public static boolean isIn(Disk disk, String directory) {
        try {
            return disk.exists(file(disk, directory).path());
        } catch (IOException unreadable) {
            return false;
        }
    }

    public static byte[] encode(Horizon horizon) {
        return ByteBuffer.allocate(BYTES)
                .putLong(horizon.consented())
                .putLong(horizon.removed())
                .array();
    }

    public static @Nullable Horizon decode(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        return body.length == BYTES ? new Horizon(in.getLong(), in.getLong()) : null;
    }

    /**
     * Writes the file. If the disk is full and the reserve is gone, overwrites the existing file in
     * place, which usually needs no space. Another program may have taken the space of the reserve,
     * and no member can remove tombstones until this node's consent is on disk.
     */
    private static void write(ChecksummedFile file, byte[] body, DiskSpaceReserve reserve)
            throws IOException {
        try {
            file.write(body);
        } catch (DiskFullException full) {
            if (reserve.exists() || !file.disk().exists(file.path())) {
                throw full;
            }
            file.overwrite(body);
        }
    }

    /**
     * Runs {@code done} once the own horizon is on disk. For a new consent, the clock file is
     * written first. If a start found a consent that is later than the clock file, it would take
     * the folder for a backup.
     */
    public void whenDurable(Runnable done) {
        Horizon current = own;
        if (current.equals(durable)) {
            done.run();
        } else if (current.consented() > covered.consented()) {
            clockFile.persistAtLeast(minAliveMillis(), () -> writeCovered(current, done));
        } else {
            writeCovered(current, done);
        }
    }

    private void writeCovered(Horizon horizon, Runnable done) {
        Horizon written = covered.max(horizon);
        covered = written;
        fileWriter.write(() -> {
            durable = written;
            done.run();
        });
    }
}
