package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The directory for damaged data that recovery has taken out of use, so that a person can examine
 * it.
 */
public record DamageQuarantine(Disk disk) {

    private static final String DIRECTORY = "quarantine";

    /**
     * Copies a range of a file into the quarantine. Returns the path of the copy, or an empty
     * string if the disk is full.
     */
    public String copyRange(DiskFile file, long from, long to, String name) throws IOException {
        String path = DIRECTORY + "/" + name;
        try {
            ChecksummedFile.makeDirectory(disk, DIRECTORY);
            try (DiskFile copy = disk.open(path)) {
                copy.truncate(0);
                for (long at = from; at < to; at += FileChunk.STEP) {
                    long end = Math.min(to, at + FileChunk.STEP);
                    copy.write(at - from, ByteBuffer.wrap(FileChunk.read(file, at, end).bytes()));
                }
                copy.sync();
            }
        } catch (DiskFullException full) {
            disk.delete(path);
            return "";
        }
        disk.syncDirectory(DIRECTORY);
        return path;
    }

    /**
     * Moves a whole file into the quarantine. Returns its new path, or an empty string if the file
     * does not exist.
     */
    public String moveFile(String path, String name) throws IOException {
        if (!disk.exists(path)) {
            return "";
        }
        ChecksummedFile.makeDirectory(disk, DIRECTORY);
        String target = DIRECTORY + "/" + name;
        disk.rename(path, target);
        disk.syncDirectory(DIRECTORY);
        return target;
    }
}
