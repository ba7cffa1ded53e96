package dev.minidynamo.store.ports;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file; reads may come from any thread, writes from one at a time. */
public interface DiskFile extends AutoCloseable {

    long size() throws IOException;

    /**
     * Reads until {@code into} is full or the file ends. Returns the number of bytes; 0 at the end.
     */
    int read(long position, ByteBuffer into) throws IOException;

    /** Writes all of {@code from} at {@code position}, and extends the file if necessary. */
    void write(long position, ByteBuffer from) throws IOException;

    void sync() throws IOException;

    /** Truncates the file to {@code bytes} bytes if it is longer. */
    void truncate(long bytes) throws IOException;

    @Override
    void close() throws IOException;
}
