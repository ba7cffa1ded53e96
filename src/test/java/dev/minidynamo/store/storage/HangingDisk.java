package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.ForwardingDisk;
import dev.minidynamo.store.ports.ForwardingFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;

/** A disk that can be made to hang: nothing that is read, written or synced then ends. */
final class HangingDisk extends ForwardingDisk {

    private volatile CountDownLatch hang = new CountDownLatch(0);

    HangingDisk(Disk disk) {
        super(disk);
    }

    void hang() {
        hang = new CountDownLatch(1);
    }

    void goOn() {
        hang.countDown();
    }

    private void answer() throws IOException {
        try {
            hang.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return new ForwardingFile(super.open(path)) {
            @Override
            public int read(long position, ByteBuffer into) throws IOException {
                answer();
                return super.read(position, into);
            }

            @Override
            public void write(long position, ByteBuffer from) throws IOException {
                answer();
                super.write(position, from);
            }

            @Override
            public void sync() throws IOException {
                answer();
                super.sync();
            }
        };
    }
}
