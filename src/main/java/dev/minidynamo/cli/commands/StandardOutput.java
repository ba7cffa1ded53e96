package dev.minidynamo.cli.commands;

import dev.minidynamo.config.CommandException;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** The standard output as a buffered stream that throws its errors, unlike {@link System#out}. */
final class StandardOutput extends OutputStream {

    private static final int BUFFER_BYTES = 64 << 10;

    private StandardOutput() {}

    static OutputStream open() {
        return new BufferedOutputStream(new StandardOutput(), BUFFER_BYTES);
    }

    /**
     * Returns the exit status after a write to the standard output has failed. If the output is a
     * pipe, its reader has simply stopped reading, as {@code head} does, and no error is reported.
     * For any other output, throws a {@link CommandException}.
     */
    static int statusAfterError() {
        if (OutputPipe.exists()) {
            return AbstractClientCommand.FAILED;
        }
        throw new CommandException(
                AbstractClientCommand.FAILED, "the standard output could not be written.");
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        System.out.write(bytes, from, length);
        if (System.out.checkError()) {
            throw new IOException("the standard output could not be written");
        }
    }
}
