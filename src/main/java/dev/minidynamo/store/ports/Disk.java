package dev.minidynamo.store.ports;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;

/**
 * The files of one node, below its data directory.
 *
 * <p>Paths are relative, with {@code /} between the parts. Written data is durable only after
 * {@link DiskFile#sync}. The creation, renaming or deletion of a file is durable only after {@link
 * #syncDirectory} of its directory. Every method may throw {@link IOException}; if the disk is
 * full, it is a {@link DiskFullException}.
 */
public interface Disk {

    /** Opens a file for reading and writing, and creates it if it does not exist. */
    DiskFile open(String path) throws IOException;

    boolean exists(String path) throws IOException;

    /**
     * Returns the names (not paths) in a directory, sorted; empty if there is no such directory.
     */
    List<String> list(String directory) throws IOException;

    void createDirectories(String directory) throws IOException;

    /** Renames a file atomically; replaces a file that has the new name. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file or an empty directory; nothing happens if there is none. */
    void delete(String path) throws IOException;

    /** Makes creations, renames and deletions in a directory durable. */
    void syncDirectory(String directory) throws IOException;

    /** Returns the times of a file that exists. */
    FileTimes times(String path) throws IOException;

    long usableBytes() throws IOException;

    /**
     * Returns the absolute path of the data directory, without symbolic links; empty if the disk is
     * no part of a file system.
     */
    default String realPath() throws IOException {
        return "";
    }

    /**
     * Opens the directory at an earlier {@link #realPath} for reading. Returns null if the path
     * leads to no directory, or to this data directory.
     */
    default @Nullable Disk otherFolderAt(String realPath) throws IOException {
        return null;
    }

    /** Returns the path under which an operator finds a file or directory. */
    default String locate(String path) {
        return path;
    }
}
