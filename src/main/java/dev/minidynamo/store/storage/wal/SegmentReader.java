package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads and checks single records of one segment. Safe for use by any thread. */
record SegmentReader(SegmentHeader header, DiskFile file) {

    /** Returns the payload at {@code position}, or null if it cannot be read or is damaged. */
    @Nullable ByteBuffer read(long position, int frameBytes) {
        long offset = LogPosition.offsetOf(position);
        ByteBuffer in = ByteBuffer.allocate(frameBytes);
        try {
            file.read(offset, in);
        } catch (IOException unreadable) {
            return null;
        }
        in.clear();
        RecordFrame frame = new RecordFrame(header);
        RecordFrame.Head head = frame.isIntact(in, offset) ? frame.readHead(in) : null;
        return head == null || head.frameBytes() != frameBytes ? null : in;
    }
}
