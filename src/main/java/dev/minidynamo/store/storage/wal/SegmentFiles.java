package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.model.NumberPadding;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Names, creates and opens segment files, and reads their headers. Used on workers only. */
record SegmentFiles(Disk disk, String directory) {

    String path(long segment) {
        return directory + "/" + NumberPadding.decimal(segment, 10) + ".seg";
    }

    static long segmentOf(String name) {
        boolean segment =
                name.length() == 14
                        && name.endsWith(".seg")
                        && name.chars().limit(10).allMatch(digit -> digit >= '0' && digit <= '9');
        return segment ? Long.parseLong(name.substring(0, 10)) : -1;
    }

    DiskFile open(long segment) throws IOException {
        return disk.open(path(segment));
    }

    static @Nullable SegmentHeader header(DiskFile file) {
        return SegmentHeader.decode(FileChunk.read(file, 0, SegmentHeader.BYTES).bytes());
    }

    /**
     * Creates a segment file with its header, and syncs it. If an earlier attempt failed on a full
     * disk, its remains are discarded.
     */
    DiskFile create(SegmentHeader header) throws IOException {
        DiskFile file = disk.open(path(header.segment()));
        try {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(header.encode()));
            file.sync();
            disk.syncDirectory(directory);
            return file;
        } catch (IOException failure) {
            file.close();
            throw failure;
        }
    }

    static void fillWithZeros(DiskFile file, long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(1 << 20, to - from));
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            file.write(at, zeros);
        }
    }
}
