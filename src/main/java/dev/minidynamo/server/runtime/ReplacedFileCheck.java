package dev.minidynamo.server.runtime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/**
 * Notices that an open file was deleted, or replaced by a copy. Such a file can still be written
 * and synced, but no restart finds it.
 *
 * <p>The check recognises the file by its key, which is the inode number on most systems. It takes
 * the key only once the file has content. On FAT and exFAT, macOS numbers a file by its first
 * cluster, so an empty file gets another number with its first byte.
 */
final class ReplacedFileCheck {

    /**
     * The coarsest resolution of file timestamps. On some file systems, changes within this time
     * get the same timestamp.
     */
    private static final long TIME_STEP_MILLIS = 2_000;

    /** What the check asks the file system. Tests imitate other file systems with it. */
    interface Probe {

        /** Returns the size of the open file. */
        long size() throws IOException;

        /** Returns the attributes of the file that the path leads to now. */
        BasicFileAttributes atPath() throws IOException;

        /** Returns the time of the last change of the file's folder. */
        FileTime folderChanged() throws IOException;
    }

    private record PosixProbe(Path path, FileChannel channel) implements Probe {

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public BasicFileAttributes atPath() throws IOException {
            return Files.readAttributes(path, BasicFileAttributes.class);
        }

        @Override
        public FileTime folderChanged() throws IOException {
            return (FileTime) Files.getAttribute(path.resolveSibling("."), "unix:ctime");
        }
    }

    private final Probe probe;

    /** The key of the file; null until the file has been seen with content. */
    private volatile @Nullable Object key;

    /**
     * The modification time that the folder had when the file was last found in its place. As long
     * as the folder still has this modification time, the file need not be checked again.
     */
    private volatile @Nullable FileTime checkedFolderTime;

    ReplacedFileCheck(Probe probe) throws IOException {
        this.probe = probe;
        this.key = probe.size() > 0 ? probe.atPath().fileKey() : null;
    }

    static ReplacedFileCheck of(Path path, FileChannel channel) throws IOException {
        return new ReplacedFileCheck(new PosixProbe(path, channel));
    }

    /** Forgets the key, because the file's next content may give it another one. */
    void onEmptied() {
        key = null;
    }

    /** Whether the path still leads to the open file. */
    boolean isInPlace() throws IOException {
        try {
            Object known = key;
            return known == null ? takeKey() : hasKey(known);
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }

    /**
     * Remembers the key of the file if the file has content. Returns false if the open file has
     * content, but the path leads to an empty copy.
     */
    private boolean takeKey() throws IOException {
        boolean hasContent = probe.size() > 0;
        BasicFileAttributes found = probe.atPath();
        if (hasContent && found.size() > 0) {
            key = found.fileKey();
        }
        return !hasContent || found.size() > 0;
    }

    /**
     * Whether the file at the path has the known key. Reads the file's attributes only if its
     * folder has changed, because after such a read, Linux records the exact time of the next
     * write, which slows down each sync.
     */
    private boolean hasKey(Object known) throws IOException {
        FileTime changed = probe.folderChanged();
        if (changed.equals(checkedFolderTime)) {
            return true;
        }
        boolean isSettled = changed.toMillis() < System.currentTimeMillis() - TIME_STEP_MILLIS;
        boolean isInPlace = known.equals(probe.atPath().fileKey());
        checkedFolderTime = isInPlace && isSettled ? changed : null;
        return isInPlace;
    }
}
