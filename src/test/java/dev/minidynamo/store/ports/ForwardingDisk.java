package dev.minidynamo.store.ports;

import java.io.IOException;
import java.util.List;

/** A disk that passes everything on; a test overrides what it wants. */
public class ForwardingDisk implements Disk {

    protected final Disk real;

    public ForwardingDisk(Disk real) {
        this.real = real;
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return real.open(path);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return real.exists(path);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return real.list(directory);
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        real.createDirectories(directory);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        real.rename(from, to);
    }

    @Override
    public void delete(String path) throws IOException {
        real.delete(path);
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        real.syncDirectory(directory);
    }

    @Override
    public FileTimes times(String path) throws IOException {
        return real.times(path);
    }

    @Override
    public long usableBytes() throws IOException {
        return real.usableBytes();
    }
}
