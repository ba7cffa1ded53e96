package dev.minidynamo.cli.commands;

import dev.minidynamo.api.JsonLineWriter;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.bulk.KeyExport;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * Where an export is written. Unless {@link #complete} is called, the result does not look
 * complete, also if the process is ended by a signal: a stream ends with {@link
 * KeyExport#BROKEN_OFF}, and a file, which is written under a temporary name, is not renamed to its
 * final name.
 */
final class ExportOutput implements AutoCloseable {

    /** How long an ending process waits for the reader of its output. */
    private static final Duration MAX_WAIT_AT_EXIT = Duration.ofSeconds(5);

    private static final int BUFFER_BYTES = 64 << 10;

    /** The maximum number of symbolic links that are followed, as in Linux. */
    private static final int MAX_LINKS = 40;

    private static final Pattern DESCRIPTOR =
            Pattern.compile("/dev/std(out|err)|/(dev|proc/\\w+)/fd/\\d+");

    /**
     * A file that is written under the temporary name {@code path}, and is renamed to {@code
     * target} when it is complete.
     */
    private record Draft(Path path, Path target) {}

    private final OutputStream out;
    private final @Nullable Draft draft;
    private final JsonLineWriter lines;
    private final Thread atExit = new Thread(this::breakOffAtExit);

    /** The lock is fair, so that the shutdown hook gets it between two lines of the export. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private boolean ended;

    private ExportOutput(OutputStream out, @Nullable Draft draft) {
        this.out = out;
        this.draft = draft;
        this.lines = JsonLineWriter.ofExport(out);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    static ExportOutput ofStandardOutput() {
        return new ExportOutput(StandardOutput.open(), null);
    }

    static ExportOutput ofFile(Path given) throws IOException {
        // A path such as /dev/stdout is treated as a stream, because it may lead to a file to which
        // the shell appends, and that file must not be replaced.
        boolean descriptor = DESCRIPTOR.matcher(given.toAbsolutePath().toString()).matches();
        if (descriptor
                || (Files.exists(given) && !Files.isRegularFile(given))) { // a pipe or a device
            return new ExportOutput(
                    packed(
                            Files.newOutputStream(
                                    given, StandardOpenOption.WRITE, StandardOpenOption.APPEND),
                            given),
                    null);
        }
        Path target = given.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(target); links++) {
            if (links == MAX_LINKS) {
                throw new IOException("its links form a loop");
            }
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        if (Files.exists(target) && !Files.isWritable(target)) {
            throw new AccessDeniedException(given.toString());
        }
        // Shortens the target's name, because it may be too long to take a suffix.
        String name = String.valueOf(target.getFileName()).replaceFirst("(?s)^(.{50}).+", "$1");
        Path path =
                target.resolveSibling(name + "." + ProcessHandle.current().pid() + ".incomplete");
        FileChannel channel =
                FileChannel.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
        if (Files.exists(target)
                && path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, Files.getPosixFilePermissions(target));
        }
        return new ExportOutput(
                packed(Channels.newOutputStream(channel), given), new Draft(path, target));
    }

    static boolean isGzipped(Path name) {
        return name.toString().toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    private static OutputStream packed(OutputStream file, Path name) throws IOException {
        return new BufferedOutputStream(
                isGzipped(name) ? new GZIPOutputStream(file, BUFFER_BYTES) : file, BUFFER_BYTES);
    }

    void write(KeyLine line) throws IOException {
        lock.lock();
        try {
            if (!ended) {
                lines.write(line);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends an export that has all its keys. A file is synced, and then renamed to its final name.
     */
    void complete() throws IOException {
        lock.lock();
        try {
            if (ended) {
                throw new IOException("the process is ending");
            }
            out.flush();
            out.close(); // also writes the end of gzip
            if (draft != null) {
                try (FileChannel written = FileChannel.open(draft.path, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                Files.move(draft.path, draft.target, StandardCopyOption.ATOMIC_MOVE);
                syncFolderOf(draft.target);
            }
            ended = true;
        } finally {
            lock.unlock();
        }
    }

    private static void syncFolderOf(Path file) {
        try (FileChannel folder = FileChannel.open(Objects.requireNonNull(file.getParent()))) {
            folder.force(true);
        } catch (IOException e) {
            // Windows cannot open a folder.
        }
    }

    private void breakOff() {
        lock.lock();
        try (out) {
            if (!ended && draft == null) {
                out.write(KeyExport.BROKEN_OFF.getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            // The output has already failed, which is why the export has ended.
        } finally {
            ended = true;
            lock.unlock();
        }
        if (draft != null) {
            var _ = draft.path.toFile().delete();
        }
    }

    private void breakOffAtExit() {
        try {
            Thread.ofPlatform().daemon().start(this::breakOff).join(MAX_WAIT_AT_EXIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        breakOff();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The process is ending.
        }
    }
}
