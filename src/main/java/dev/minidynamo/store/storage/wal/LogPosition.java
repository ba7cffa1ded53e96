package dev.minidynamo.store.storage.wal;

import java.nio.ByteBuffer;

/**
 * A point between two records of a log.
 *
 * @param sequence the number of records in the whole log before this point
 */
public record LogPosition(long segment, long offset, long sequence) {

    /** The point before the first record of any log. */
    public static final LogPosition START = new LogPosition(0, 0, 0);

    public static LogPosition read(ByteBuffer in) {
        return new LogPosition(in.getLong(), in.getLong(), in.getLong());
    }

    public void write(ByteBuffer out) {
        out.putLong(segment).putLong(offset).putLong(sequence);
    }

    /** Returns the segment and the offset of this point as one number. */
    public long position() {
        return position(segment, offset);
    }

    /**
     * Returns a place in a log as one number: the segment in the upper 32 bits, the byte offset in
     * the lower. It is a plain long because an index holds millions of them.
     */
    public static long position(long segment, long offset) {
        return segment << 32 | offset;
    }

    public static long segmentOf(long position) {
        return position >>> 32;
    }

    public static long offsetOf(long position) {
        return position & 0xffff_ffffL;
    }
}
