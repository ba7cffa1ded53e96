package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.FileTimes;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** A folder that is only read. It creates no file, opens none for writing, and keeps no lock. */
public record ReadOnlyFileDisk(Path root) implements Disk {

    /** Throws a {@link DataDirectoryInUseException} if a node runs with this folder. */
    public void requireUnused() throws IOException {
        Path lock = root.resolve(DataDirectoryGuard.LOCK);
        if (!Files.isRegularFile(lock)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ)) {
            if (isLocked(channel)) {
                throw new DataDirectoryInUseException(root + " is in use by a node");
            }
        }
    }

    /**
     * Whether a node holds the lock. A lock can only be tested by taking it, so this method takes a
     * shared lock, which is released when the channel is closed.
     */
    private static boolean isLocked(FileChannel channel) {
        try {
            return channel.tryLock(FileDisk.LOCKED_BYTE, 1, /* shared= */ true) == null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return true;
        } catch (IOException withoutLocks) {
            // The file system cannot lock files, and no node starts on such a file system.
            return false;
        }
    }

    @Override
    public DiskFile open(String path) throws IOException {
        Path file = root.resolve(path);
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException(file + " is not a file");
        }
        return new FileDisk.OpenFile(
                file, FileChannel.open(file, StandardOpenOption.READ), null, () -> {});
    }

    /**
     * Throws if access is denied, so that an unreadable folder is not mistaken for an empty one.
     */
    @Override
    public boolean exists(String path) throws IOException {
        try {
            Files.readAttributes(root.resolve(path), BasicFileAttributes.class);
            return true;
        } catch (AccessDeniedException denied) {
            throw denied;
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return exists(directory) ? FileDisk.namesIn(root.resolve(directory)) : List.of();
    }

    @Override
    public FileTimes times(String path) throws IOException {
        return FileDisk.timesOf(root.resolve(path));
    }

    @Override
    public long usableBytes() {
        return 0;
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        throw readOnly();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        throw readOnly();
    }

    @Override
    public void delete(String path) throws IOException {
        throw readOnly();
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        throw readOnly();
    }

    private IOException readOnly() {
        return new IOException(root + " is only read");
    }
}
