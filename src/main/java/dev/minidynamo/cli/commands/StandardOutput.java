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
     * Returns the exit status after an error of the output. A reader that has closed its pipe, as
     * {@code head} does, wants no more; all other errors are thrown as a {@link CommandException}.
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
