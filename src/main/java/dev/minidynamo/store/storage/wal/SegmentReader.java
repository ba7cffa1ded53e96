package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads and checks single records of one segment. Safe for use by any thread. */
record SegmentReader(SegmentHeader header, DiskFile file) {

    /**
     * Returns the payload at {@code position}, or null if it cannot be read or is damaged.
     *
     * @param unsynced the records of this segment that the file may have lost, or null
     */
    @Nullable ByteBuffer read(
            long position, int frameBytes, UnsyncedTail.@Nullable Batch unsynced) {
        long offset = LogPosition.offsetOf(position);
        ByteBuffer payload = payloadOf(readFrame(offset, frameBytes), offset);
        return payload != null || unsynced == null
                ? payload
                : payloadOf(unsynced.copyOf(offset, frameBytes), offset);
    }

    private @Nullable ByteBuffer readFrame(long offset, int frameBytes) {
        ByteBuffer in = ByteBuffer.allocate(frameBytes);
        try {
            file.read(offset, in);
        } catch (IOException unreadable) {
            return null;
        }
        return in.clear();
    }

    private @Nullable ByteBuffer payloadOf(@Nullable ByteBuffer in, long offset) {
        if (in == null) {
            return null;
        }
        RecordFrame frame = new RecordFrame(header);
        RecordFrame.Head head = frame.isIntact(in, offset) ? frame.readHead(in) : null;
        return head == null || head.frameBytes() != in.capacity() ? null : in;
    }
}
