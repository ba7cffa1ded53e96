package dev.minidynamo.cli.commands;

import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The file of an import, which may be read a second time. What comes from a pipe is copied to a
 * temporary file for this, which has no name, so nothing is left if the process is killed.
 */
final class RereadableInput implements AutoCloseable {

    private final String file;
    private final InputStream original;
    private InputStream again = InputStream.nullInputStream();

    /** Null unless a pipe is being copied. */
    private @Nullable FileChannel copy;

    /**
     * @param file a dash for the standard input
     * @param twice whether {@link #second} may be called
     */
    RereadableInput(String file, boolean twice) throws IOException {
        this.file = file;
        this.original = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
        if (twice && isPipe()) {
            try {
                copy =
                        FileChannel.open(
                                Files.createTempFile("mini-dynamo-import-", ""),
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE);
            } catch (IOException e) {
                throw notCopied(e);
            }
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
                keep(ByteBuffer.wrap(into, from, Math.max(0, count)));
                return count;
            }
        };
    }

    private void keep(ByteBuffer bytes) {
        try {
            while (copy != null && bytes.hasRemaining()) {
                copy.write(bytes);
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
        if (copy != null) {
            copy.close();
            copy = null;
        }
    }

    /** Returns the input from its beginning, after {@link #first} has been read to its end. */
    InputStream second() throws IOException {
        again =
                copy == null
                        ? Files.newInputStream(Path.of(file))
                        : Channels.newInputStream(copy.position(0));
        return again;
    }

    @Override
    public void close() throws IOException {
        original.close();
        again.close();
        readOnlyOnce();
    }
}
