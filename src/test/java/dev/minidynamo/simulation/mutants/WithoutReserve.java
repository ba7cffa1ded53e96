package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.ForwardingDisk;
import dev.minidynamo.store.ports.ForwardingFile;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A disk that has no space for certain files while the log's reserve of disk space is released. */
final class WithoutReserve extends ForwardingDisk {

    private final String files;

    /**
     * @param files how the paths of these files begin
     */
    WithoutReserve(Disk real, String files) {
        super(real);
        this.files = files;
    }

    @Override
    public DiskFile open(String path) throws IOException {
        DiskFile file = super.open(path);
        return path.startsWith(files) ? new Limited(file) : file;
    }

    private final class Limited extends ForwardingFile {

        Limited(DiskFile file) {
            super(file);
        }

        @Override
        public void write(long at, ByteBuffer from) throws IOException {
            if (exists("kv") && !exists("kv/reserve")) {
                throw new DiskFullException("planted");
            }
            super.write(at, from);
        }
    }
}
