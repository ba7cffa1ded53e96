package dev.minidynamo.process.jvm;

import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The unpacked versions of the program in the user's cache folder. Servers run from there, so a
 * build or a new version can overwrite the original at any time.
 *
 * <p>A folder is named by the checksum of its program. It appears by an atomic rename and its jars
 * never change, so processes share it without a lock. The modification time of a folder says when
 * it was last used; running servers update it.
 */
public record UnpackedProgramCache(Path root) {

    /** The number of most recently used folders that are kept, however old they are. */
    static final int MIN_FOLDERS_KEPT = 3;

    /** Other folders are deleted when no server has used them for this time. */
    static final Duration MAX_UNUSED_TIME = Duration.ofMinutes(10);

    private static final String SCRATCH = "scratch-";
    private static final Pattern FOLDER_NAME = Pattern.compile("[0-9a-f-]{36}|" + SCRATCH + "\\d+");
    private static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();

    /**
     * Returns the plain jar of the program on this class path, and unpacks it first if necessary.
     * Returns null if the program is a plain jar already, if it is incomplete or cannot be read, or
     * if there is no place for it.
     */
    public static @Nullable Path unpackedJar(String classPath) {
        try (ProgramUnpacker unpacker = ProgramUnpacker.read(classPath)) {
            return unpacker == null || !unpacker.hasMainClasses()
                    ? null
                    : unpackAnywhere(unpacker).resolve(ProgramUnpacker.JAR);
        } catch (IOException e) {
            return null;
        }
    }

    private static Path unpackAnywhere(ProgramUnpacker unpacker) throws IOException {
        for (String root : LaunchFolders.CURRENT.forPrograms()) {
            try {
                return open(Path.of(root)).unpack(unpacker);
            } catch (IOException | IllegalArgumentException e) {
                // The next folder may work.
            }
        }
        throw new IOException("no folder can hold the program");
    }

    /** Creates the root if necessary. Fails if another user could put a program there. */
    static UnpackedProgramCache open(Path root) throws IOException {
        // Java cannot read resources in a folder whose name ends in "!".
        if (!root.isAbsolute() || root.toString().contains("!" + File.separator)) {
            throw new IOException(root + " cannot hold a program");
        }
        Files.createDirectories(root);
        if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Path probe = Files.createTempFile(root, SCRATCH, "");
            UserPrincipal user = Files.getOwner(probe);
            Files.delete(probe);
            if (!Files.getOwner(root, LinkOption.NOFOLLOW_LINKS).equals(user)) {
                throw new IOException(root + " belongs to another user");
            }
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        }
        return new UnpackedProgramCache(root);
    }

    /** Returns the folder with these files, and deletes the folders that are no longer used. */
    Path unpack(ProgramUnpacker unpacker) throws IOException {
        Path folder = root.resolve(unpacker.checksum());
        boolean exists = touch(folder);
        removeUnused();
        if (!unpacker.areIn(folder)) {
            if (exists) {
                remove(folder);
            }
            create(folder, unpacker);
        }
        return folder;
    }

    private void create(Path folder, ProgramUnpacker unpacker) throws IOException {
        Path scratch = newScratchFolder();
        try {
            unpacker.writeTo(scratch);
            Files.move(scratch, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            FileSystemUtils.deleteRecursively(scratch);
            // The failure is harmless if another process has unpacked the same program first.
            if (!unpacker.areIn(folder)) {
                throw e;
            }
        }
    }

    /** Returns an empty folder, which a later start deletes if this process does not. */
    Path newScratchFolder() throws IOException {
        return Files.createTempDirectory(root, SCRATCH);
    }

    private void removeUnused() throws IOException {
        record Use(Path folder, long millis) {}
        List<Use> newestFirst;
        try (Stream<Path> all = Files.list(root)) {
            newestFirst =
                    all.filter(folder ->
                                    FOLDER_NAME
                                            .matcher(String.valueOf(folder.getFileName()))
                                            .matches())
                            .map(folder -> new Use(folder, folder.toFile().lastModified()))
                            .sorted(Comparator.comparingLong(Use::millis).reversed())
                            .toList();
        }
        long limit = System.currentTimeMillis() - MAX_UNUSED_TIME.toMillis();
        int programs = 0;
        for (Use use : newestFirst) {
            boolean isProgram = !String.valueOf(use.folder().getFileName()).startsWith(SCRATCH);
            boolean kept = isProgram && ++programs <= MIN_FOLDERS_KEPT;
            if (!kept && use.millis() < limit) {
                remove(use.folder());
            }
        }
    }

    /** Deletes a folder. It is renamed first, so that no process finds it half deleted. */
    private void remove(Path folder) {
        try {
            Path scratch = newScratchFolder();
            try {
                Files.move(folder, scratch.resolve("old"), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                FileSystemUtils.deleteRecursively(scratch);
            }
        } catch (IOException e) {
            // Another process has deleted the folder, or Windows refuses because it is in use.
        }
    }

    /** Keeps the folder of an unpacked jar from being deleted while this process runs. */
    public static synchronized void keep(Path jar) {
        if (IN_USE.isEmpty()) {
            var _ =
                    Executors.newSingleThreadScheduledExecutor(
                                    Thread.ofPlatform().name("program-folders").daemon().factory())
                            .scheduleWithFixedDelay(
                                    () -> IN_USE.forEach(UnpackedProgramCache::touch),
                                    1,
                                    1,
                                    TimeUnit.MINUTES);
        }
        IN_USE.add(Objects.requireNonNull(jar.getParent()));
    }

    /** Marks a folder as used now; returns false if it does not exist. */
    private static boolean touch(Path folder) {
        return folder.toFile().setLastModified(System.currentTimeMillis());
    }
}
