package dev.minidynamo.cli.commands;

import dev.minidynamo.server.config.CommandException;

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

/**
 * The file of an import, which may be read a second time. What comes from a pipe is copied for
 * this: its beginning to memory, and the rest to a temporary file, which has no name, so nothing is
 * left if the process is killed.
 */
final class RereadableInput implements AutoCloseable {

    /** More than is read before it is known whether a second reading is needed. */
    private static final int MAX_BYTES_IN_MEMORY = 1 << 20;

    private final String file;
    private final InputStream original;
    private InputStream again = InputStream.nullInputStream();

    /** Null unless a pipe is being copied. */
    private @Nullable ByteArrayOutputStream beginning;

    /** Null while the memory is enough. */
    private @Nullable FileChannel rest;

    /**
     * @param file a dash for the standard input
     * @param twice whether {@link #second} may be called
     */
    RereadableInput(String file, boolean twice) throws IOException {
        this.file = file;
        this.original = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
        this.beginning = twice && isPipe() ? new ByteArrayOutputStream() : null;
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
                if (beginning != null && count > 0) {
                    if (beginning.size() < MAX_BYTES_IN_MEMORY) {
                        beginning.write(into, from, count);
                    } else {
                        keepInFile(ByteBuffer.wrap(into, from, count));
                    }
                }
                return count;
            }
        };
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

    /** Stops copying. */
    void readOnlyOnce() throws IOException {
        beginning = null;
        if (rest != null) {
            rest.close();
        }
    }

    /** Returns the input from its beginning, after {@link #first} has been read to its end. */
    InputStream second() throws IOException {
        again =
                beginning == null
                        ? Files.newInputStream(Path.of(file))
                        : new SequenceInputStream(
                                new ByteArrayInputStream(beginning.toByteArray()),
                                rest == null
                                        ? InputStream.nullInputStream()
                                        : Channels.newInputStream(rest.position(0)));
        return again;
    }

    @Override
    public void close() throws IOException {
        original.close();
        again.close();
        readOnlyOnce();
    }
}
