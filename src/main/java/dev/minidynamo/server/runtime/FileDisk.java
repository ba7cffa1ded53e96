package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.FileTimes;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The data directory of a node. It is locked while the process runs. {@link DataDirectoryGuard}
 * decides who else can read it.
 */
public final class FileDisk implements Disk, AutoCloseable {

    /**
     * The position of the locked byte. It is far beyond the end of the file, because on Windows no
     * other process can read locked bytes, and other processes must be able to read the process ID
     * in the file.
     */
    static final long LOCKED_BYTE = 1L << 40;

    private static final Logger LOG = LoggerFactory.getLogger(FileDisk.class);

    /** The error number EINVAL, which some file systems return if a directory is synced. */
    private static final int INVALID_ARGUMENT = 22;

    /**
     * The first pause before a refused rename or deletion is repeated. The pauses double up to
     * {@link #MAX_PAUSE_MILLIS}, and take 1.3 s together.
     */
    private static final long FIRST_PAUSE_MILLIS = 10;

    private static final long MAX_PAUSE_MILLIS = 640;

    private final Path root;
    private final FileChannel lockChannel;
    private final DataDirectoryGuard guard;
    private final PinnedFiles pinned = new PinnedFiles();

    /** The identity of the locked file; null if the file system gives its files none. */
    private final @Nullable Object lockKey;

    /**
     * Whether the current thread may wait. Until the node serves requests, every thread may wait.
     */
    private volatile BooleanSupplier mayWait = () -> true;

    private FileDisk(Path root, FileChannel lockChannel, DataDirectoryGuard guard)
            throws IOException {
        this.guard = guard;
        this.root = root;
        this.lockChannel = lockChannel;
        this.lockKey = keyOf(root.resolve(DataDirectoryGuard.LOCK));
        pinned.pin(root.resolve(DataDirectoryGuard.LOCK));
    }

    private static @Nullable Object keyOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    /** Whether a path still leads to the file with this identity. */
    private static boolean leadsTo(Path path, @Nullable Object key) throws IOException {
        try {
            return Objects.equals(key, keyOf(path));
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }

    /**
     * Throws if the data directory was deleted or replaced while the node ran. The node must not
     * write into a directory other than the one from which it has loaded its data.
     */
    private void requireSameDirectory() throws IOException {
        if (!leadsTo(root.resolve(DataDirectoryGuard.LOCK), lockKey)) {
            throw new IOException(root + " was deleted or replaced while the node ran");
        }
    }

    /** Locks the directory, and creates it if it does not exist. */
    public static FileDisk open(Path directory) throws IOException {
        Path root = directory.toAbsolutePath().normalize();
        createDurably(root);
        DataDirectoryGuard guard = DataDirectoryGuard.prepare(root);
        warnIfNotSynced(root);
        FileChannel channel = channel(root.resolve(DataDirectoryGuard.LOCK));
        if (tryLock(channel, root) == null) {
            channel.close();
            String holder =
                    lockHolder(root).map(process -> " (process " + process.pid() + ")").orElse("");
            throw new DataDirectoryInUseException(
                    "the data directory " + directory + " is in use by another process" + holder);
        }
        writeProcessId(channel);
        return new FileDisk(root, channel, guard);
    }

    /** Writes the process ID to the lock file, for {@link #lockHolder}. */
    private static void writeProcessId(FileChannel channel) {
        // The text always has the same length, so overwriting it rarely needs free space.
        String pid = String.format(Locale.ROOT, "%-20d", ProcessHandle.current().pid());
        try {
            channel.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
        } catch (IOException e) {
            return; // A node must be able to start on a full disk.
        }
    }

    private static FileChannel channel(Path file, FileAttribute<?>... ifNew) throws IOException {
        return FileChannel.open(
                file,
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE),
                ifNew);
    }

    /** Creates a directory and its missing parents, and syncs the new entries to disk. */
    private static void createDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDurably(parent);
            Files.createDirectories(directory);
            sync(parent);
        }
    }

    /**
     * Takes the lock. Returns null if another process, or another node in this process, has locked
     * the directory.
     */
    private static @Nullable FileLock tryLock(FileChannel channel, Path root) throws IOException {
        try {
            return channel.tryLock(LOCKED_BYTE, 1, /* shared= */ false);
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        } catch (IOException e) {
            channel.close();
            throw withoutLocks(root, e);
        }
    }

    /** Returns the error for a file system that cannot lock files, as NFS without a lock server. */
    static IOException withoutLocks(Path root, IOException cause) throws IOException {
        return new IOException(
                "its file system (%s) cannot lock files (%s); choose a local --data-dir"
                        .formatted(Files.getFileStore(root).type(), cause.getMessage()),
                cause);
    }

    /** Warns if the file system cannot sync directories, as with VirtualBox and CIFS. */
    private static void warnIfNotSynced(Path root) throws IOException {
        if (!sync(root)) {
            LOG.warn(
                    "The file system of {} ({}) cannot sync folders. After a power loss, new files"
                            + " may be missing. Choose a local --data-dir.",
                    root,
                    Files.getFileStore(root).type());
        }
    }

    /** Whether a node uses a data directory. */
    public static boolean isLocked(Path directory) throws IOException {
        return textIfLocked(directory).isPresent();
    }

    /** Returns the process that uses a data directory, if this process can identify it. */
    public static Optional<ProcessHandle> lockHolder(Path directory) throws IOException {
        return textIfLocked(directory)
                .flatMap(text ->
                        LockFileHolder.of(directory.resolve(DataDirectoryGuard.LOCK), text));
    }

    private static Optional<String> textIfLocked(Path directory) throws IOException {
        Path file = directory.resolve(DataDirectoryGuard.LOCK);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try (FileChannel channel = channel(file)) {
            if (tryLock(channel, directory) != null) {
                return Optional.empty();
            }
            ByteBuffer text = ByteBuffer.allocate(DataDirectoryGuard.LOCK_BYTES);
            channel.read(text, 0);
            return Optional.of(
                    new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII)
                            .strip());
        }
    }

    @Override
    public void close() throws IOException {
        try (lockChannel) {
            // Users pass the file to kill -9, and the system will give the id to another process.
            if (lockChannel.isOpen()) {
                lockChannel.truncate(0);
            }
        } finally {
            pinned.releaseAll();
        }
    }

    @Override
    public DiskFile open(String path) throws IOException {
        Path file = resolve(path);
        requireSameDirectory();
        return translating(
                () -> OpenFile.of(file, channel(file, guard.newFileAttributes()), pinned));
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(resolve(path));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return namesIn(resolve(directory));
    }

    static List<String> namesIn(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).sorted().toList();
        }
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        translating(() -> Files.createDirectories(resolve(directory), guard.newFolderAttributes()));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        pinned.release(resolve(from));
        pinned.release(resolve(to));
        repeatedIfRefused(() ->
                translating(() ->
                        Files.move(
                                resolve(from),
                                resolve(to),
                                StandardCopyOption.ATOMIC_MOVE,
                                StandardCopyOption.REPLACE_EXISTING)));
    }

    @Override
    public void delete(String path) throws IOException {
        pinned.release(resolve(path));
        repeatedIfRefused(() -> Files.deleteIfExists(resolve(path)));
    }

    /**
     * From now on, a rename or deletion that the system refuses is not repeated on the thread of
     * the event loop, because that thread must not wait.
     */
    public void neverWaitOn(EventLoop loop) {
        mayWait = () -> !loop.onLoop();
    }

    /**
     * Repeats a rename or deletion for a short time. Windows refuses both while another program,
     * such as a virus scanner, has the file open. A refusal has changed nothing. A sync must never
     * be repeated, because it may then succeed although the data is lost.
     */
    private void repeatedIfRefused(Action<?> action) throws IOException {
        for (long pauseMillis = FIRST_PAUSE_MILLIS; ; pauseMillis *= 2) {
            try {
                action.run();
                return;
            } catch (NoSuchFileException | DirectoryNotEmptyException lasting) {
                throw lasting;
            } catch (FileSystemException refusal) {
                if (pauseMillis > MAX_PAUSE_MILLIS || !mayWait.getAsBoolean()) {
                    throw withReason(refusal);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            }
        }
    }

    /** Adds a reason to a denied access, because Java's message for it has only the paths. */
    static FileSystemException withReason(FileSystemException refusal) {
        return refusal instanceof AccessDeniedException && refusal.getReason() == null
                ? new AccessDeniedException(
                        refusal.getFile(),
                        refusal.getOtherFile(),
                        "access is denied; check the permissions, and that no other program, such"
                                + " as a virus scanner, keeps the file open")
                : refusal;
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        sync(resolve(directory));
    }

    /**
     * Syncs a directory, except on Windows, where the journal of the file system keeps the order of
     * changes.
     *
     * @return false if the file system cannot sync directories
     */
    static boolean sync(Path directory) throws IOException {
        if (!isPosix(directory)) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
            return true;
        } catch (IOException e) {
            if (String.valueOf(e.getMessage())
                    .contains(DiskFullDetector.messageOf(INVALID_ARGUMENT))) {
                return false;
            }
            throw e;
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public FileTimes times(String path) throws IOException {
        return timesOf(resolve(path));
    }

    static FileTimes timesOf(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new FileTimes(
                attributes.creationTime().to(TimeUnit.NANOSECONDS),
                attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS));
    }

    @Override
    public long usableBytes() throws IOException {
        return Files.getFileStore(root).getUsableSpace();
    }

    @Override
    public String realPath() throws IOException {
        return root.toRealPath().toString();
    }

    @Override
    public @Nullable Disk otherFolderAt(String realPath) throws IOException {
        try {
            Path other = Path.of(realPath);
            return other.isAbsolute() && Files.isDirectory(other) && !Files.isSameFile(other, root)
                    ? new ReadOnlyFileDisk(other)
                    : null;
        } catch (InvalidPathException ofAnotherSystem) {
            return null;
        }
    }

    @Override
    public String locate(String path) {
        return resolve(path).toString();
    }

    private Path resolve(String path) {
        Path resolved = root.resolve(path).normalize();
        if (!resolved.startsWith(root)) {
            throw new IllegalArgumentException(
                    "the path " + path + " is outside the data directory");
        }
        return resolved;
    }

    private interface Action<T> {
        T run() throws IOException;
    }

    private <T> T translating(Action<T> action) throws IOException {
        try {
            return action.run();
        } catch (IOException e) {
            throw DiskFullDetector.translated(e, root);
        }
    }

    static final class OpenFile implements DiskFile {

        private final Path path;
        private final FileChannel channel;

        /**
         * Detects that this file was deleted or replaced. Is null on Windows, where {@link
         * PinnedFiles} prevents both.
         */
        private final @Nullable ReplacedFileCheck replacement;

        private final Closeable pin;

        OpenFile(
                Path path,
                FileChannel channel,
                @Nullable ReplacedFileCheck replacement,
                Closeable pin) {
            this.path = path;
            this.channel = channel;
            this.replacement = replacement;
            this.pin = pin;
        }

        static OpenFile of(Path path, FileChannel channel, PinnedFiles pinned) throws IOException {
            try {
                return new OpenFile(
                        path,
                        channel,
                        isPosix(path) ? ReplacedFileCheck.of(path, channel) : null,
                        pinned.pin(path));
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            int total = 0;
            while (into.hasRemaining()) {
                int read = channel.read(into, position + total);
                if (read < 0) {
                    break;
                }
                total += read;
            }
            return total;
        }

        @Override
        public void write(long position, ByteBuffer from) throws IOException {
            long next = position;
            try {
                while (from.hasRemaining()) {
                    next += channel.write(from, next);
                }
            } catch (IOException e) {
                throw DiskFullDetector.translated(e, path);
            }
        }

        @Override
        public void sync() throws IOException {
            try {
                channel.force(false);
            } catch (IOException e) {
                throw DiskFullDetector.translatedAtSync(e);
            }
            if (replacement != null && !replacement.isInPlace()) {
                throw new IOException(path + " was deleted or replaced while the node ran");
            }
        }

        @Override
        public void truncate(long bytes) throws IOException {
            try {
                channel.truncate(bytes);
            } catch (IOException e) {
                throw DiskFullDetector.translated(e, path);
            }
            if (replacement != null && bytes == 0) {
                replacement.onEmptied();
            }
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                pin.close();
            }
        }
    }
}
