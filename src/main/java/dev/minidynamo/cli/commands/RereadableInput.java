package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.importer.ImportTrials;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * The input of an import, which can be read more than once. The beginning of a pipe is buffered in
 * memory. If needed, the rest goes to an unlinked temporary file, so nothing is left if the process
 * is killed.
 */
final class RereadableInput implements AutoCloseable {

    /** How much of a pipe is kept in memory. Suggested options are tested only on this part. */
    private static final int MAX_BYTES_IN_MEMORY = 8 << 20;

    /**
     * How long to wait for more of a pipe before suggested options are tested. A pipe may never
     * end, and the user is waiting to learn why the import was refused.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private enum Copying {
        NOTHING,
        BEGINNING,
        ALL
    }

    private final String file;
    private final InputStream original;
    private InputStream again = InputStream.nullInputStream();

    private Copying copying = Copying.NOTHING;
    private ByteArrayOutputStream beginning = new ByteArrayOutputStream();

    /** Whether the pipe has ended, and {@link #beginning} holds all of it. */
    private volatile boolean allInMemory;

    /**
     * The temporary file with the rest of the pipe; null as long as everything fits into memory.
     */
    private @Nullable FileChannel rest;

    /**
     * @param file a dash for the standard input
     * @param twice whether {@link #second} may be called
     */
    RereadableInput(String file, InputStream standardInput, boolean twice) throws IOException {
        this.file = file;
        this.original = file.equals("-") ? standardInput : Files.newInputStream(Path.of(file));
        if (isPipe()) {
            copying = twice ? Copying.ALL : Copying.BEGINNING;
        }
    }

    boolean isPipe() {
        return file.equals("-") || file.startsWith("/dev/") || !Files.isRegularFile(Path.of(file));
    }

    InputStream first() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                int count = original.read(into, from, length);
                allInMemory = count < 0 && room() > 0;
                int taken = Math.clamp(count, 0, room());
                beginning.write(into, from, taken);
                if (copying == Copying.ALL && count > taken) {
                    keepInFile(ByteBuffer.wrap(into, from + taken, count - taken));
                }
                return count;
            }
        };
    }

    private int room() {
        return copying == Copying.NOTHING ? 0 : MAX_BYTES_IN_MEMORY - beginning.size();
    }

    private void keepInFile(ByteBuffer bytes) {
        try {
            if (rest == null) {
                Path folder = Path.of(System.getProperty("java.io.tmpdir"));
                rest =
                        FileChannel.open(
                                Files.createTempFile(folder, "mini-dynamo-import-", ""),
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE);
            }
            while (bytes.hasRemaining()) {
                rest.write(bytes);
            }
        } catch (IOException e) {
            throw notCopied(e);
        }
    }

    private static CommandException notCopied(IOException cause) {
        return new CommandException(
                AbstractClientCommand.FAILED,
                "the input is checked before it is stored, but cannot be kept in the temporary"
                        + " folder: "
                        + CommandException.cause(cause)
                        + ". Import it from a file.");
    }

    /** Stops copying, and frees the memory. */
    void stopCopying() {
        copying = Copying.NOTHING;
        beginning = new ByteArrayOutputStream();
    }

    /** Returns the input from its beginning, after {@link #first} has been read to its end. */
    InputStream second() throws IOException {
        again =
                copying == Copying.NOTHING
                        ? Files.newInputStream(Path.of(file))
                        : new SequenceInputStream(
                                new ByteArrayInputStream(beginning.toByteArray()),
                                rest == null
                                        ? InputStream.nullInputStream()
                                        : Channels.newInputStream(rest.position(0)));
        stopCopying();
        return again;
    }

    /**
     * Returns the file, or as much of a pipe as arrives within the limits. Do not read {@link
     * #first} afterwards.
     */
    ImportTrials.Source forTrials() {
        if (!isPipe()) {
            return () -> Files.newInputStream(Path.of(file));
        }
        try {
            Thread.ofPlatform().daemon().start(this::fillMemory).join(MAX_WAIT);
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        }
        boolean whole = allInMemory;
        byte[] bytes = beginning.toByteArray();
        return () ->
                new SequenceInputStream(
                        new ByteArrayInputStream(bytes),
                        whole ? InputStream.nullInputStream() : unknownRest());
    }

    private void fillMemory() {
        try {
            var _ = first().skip(allInMemory ? 0 : room());
        } catch (IOException e) {
            // The advice says that the rest was not tried.
        }
    }

    private static InputStream unknownRest() {
        return new InputStream() {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return read();
            }

            @Override
            public int read() throws IOException {
                throw new ImportTrials.RestUnknownException();
            }
        };
    }

    @Override
    public void close() throws IOException {
        original.close();
        again.close();
        if (rest != null) {
            rest.close();
        }
    }
}
