package dev.minidynamo.store.ports;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A file that passes everything on; a test overrides what it wants. */
public class ForwardingFile implements DiskFile {

    protected final DiskFile real;

    public ForwardingFile(DiskFile real) {
        this.real = real;
    }

    @Override
    public long size() throws IOException {
        return real.size();
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
        return real.read(position, into);
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
        real.write(position, from);
    }

    @Override
    public void sync() throws IOException {
        real.sync();
    }

    @Override
    public void truncate(long bytes) throws IOException {
        real.truncate(bytes);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }
}
