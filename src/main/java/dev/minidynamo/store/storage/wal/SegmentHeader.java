package dev.minidynamo.store.storage.wal;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/**
 * The first bytes of a segment file.
 *
 * @param identity a number that identifies the log, chosen when the log was created
 * @param baseSequence the number of records in the log before this segment
 */
record SegmentHeader(long identity, long segment, long baseSequence) {

    static final int FORMAT = 1;

    static final int BYTES = 36;

    private static final int MAGIC = 0x4d444c47; // MDLG

    LogPosition start() {
        return new LogPosition(segment, BYTES, baseSequence);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.putInt(MAGIC).putShort((short) FORMAT).putShort((short) BYTES);
        out.putLong(identity).putLong(segment).putLong(baseSequence);
        out.putInt(ChecksummedFile.checksum(out.array(), BYTES - 4));
        return out.array();
    }

    static @Nullable SegmentHeader decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bytes.length == BYTES
                        && in.getInt() == MAGIC
                        && in.getShort() == FORMAT
                        && in.getShort() == BYTES
                        && in.getInt(BYTES - 4) == ChecksummedFile.checksum(bytes, BYTES - 4)
                ? new SegmentHeader(in.getLong(), in.getLong(), in.getLong())
                : null;
    }
}
