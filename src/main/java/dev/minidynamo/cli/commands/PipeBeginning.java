package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.files.ImportTrials;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;

/** Passes a pipe on, and keeps its beginning in memory, so that advice can be tried on it. */
final class PipeBeginning extends InputStream {

    private static final int MAX_BYTES = 8 << 20;

    /** A pipe may never end, and the user waits for the reason of a refusal. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final InputStream pipe;
    private ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private int room = MAX_BYTES;
    private volatile boolean whole;

    PipeBeginning(InputStream pipe) {
        this.pipe = pipe;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int count = pipe.read(into, from, length);
        int taken = Math.clamp(count, 0, room);
        kept.write(into, from, taken);
        room -= taken;
        whole = count < 0 && room > 0;
        return count;
    }

    /** Frees the memory, and keeps nothing more. */
    void forget() {
        room = 0;
        kept = new ByteArrayOutputStream();
    }

    /**
     * Reads on within the limits, and returns what has arrived. The pipe is of no use afterwards.
     */
    ImportTrials.Source collect() {
        try {
            Thread.ofPlatform().daemon().start(this::fill).join(PATIENCE);
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        }
        InputStream rest =
                new InputStream() {
                    private final boolean isEmpty = whole;

                    @Override
                    public int read(byte[] into, int from, int length) throws IOException {
                        return read();
                    }

                    @Override
                    public int read() throws IOException {
                        if (isEmpty) {
                            return -1;
                        }
                        throw new ImportTrials.RestUnknownException();
                    }
                };
        byte[] bytes = kept.toByteArray();
        return () -> new SequenceInputStream(new ByteArrayInputStream(bytes), rest);
    }

    private void fill() {
        byte[] part = new byte[8192];
        try {
            while (room > 0 && !whole) {
                var _ = read(part);
            }
        } catch (IOException e) {
            // The advice says that the rest was not tried.
        }
    }
}
