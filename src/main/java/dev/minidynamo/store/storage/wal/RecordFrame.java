package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.model.Bytes;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The frame around each record of a segment. For use by one thread.
 *
 * <p>Its format is {@code crc32c u32 | payload length varint | sequence in segment u24 | lag varint
 * | payload}. The <i>watermark</i> of a record is {@code sequence - lag}. All records with a lower
 * sequence number had been synced when the record was written. Example: record 9 has the lag 2, so
 * its watermark is 7. If record 6 is bad, it was damaged later, because it had been synced. If
 * record 8 is bad, a crash may have interrupted its write.
 *
 * <p>The checksum also covers the identity of the log, the segment, the format version, and the
 * offset of the record. These are not stored in the record. So the check fails for a record that is
 * at the wrong offset or belongs to another log.
 *
 * <p>A block that the disk wrote to the wrong place, or the rest of an older tail, is thus never
 * taken for a record. The cost is that compaction cannot copy records as bytes, and must append
 * them again.
 */
final class RecordFrame {

    static final int MAX_PAYLOAD = LogOptions.MAX_RECORD_BYTES;

    static final int MAX_OVERHEAD = 4 + 4 + 3 + 2;

    /**
     * The lag of a record whose watermark is unknown, because its real lag is too large. This is
     * the largest number that a varint of two bytes can hold.
     */
    private static final int UNKNOWN_LAG = (1 << 14) - 1;

    private static final int CHECKSUM_BYTES = 4;
    private static final int OFFSET_AT = 28;

    private final long baseSequence;
    private final ByteBuffer prefix = ByteBuffer.allocate(32);

    /**
     * The fields before the payload of a record.
     *
     * @param watermark the number of records in the log that were durable when this one was
     *     written; 0 if unknown
     */
    record Head(long sequence, long watermark, int bytes, int payloadBytes) {

        int frameBytes() {
            return bytes + payloadBytes;
        }
    }

    RecordFrame(SegmentHeader header) {
        baseSequence = header.baseSequence();
        prefix.putLong(header.identity())
                .putLong(header.segment())
                .putLong(baseSequence)
                .putInt(SegmentHeader.FORMAT);
    }

    /**
     * Appends a record to {@code out}; returns its length.
     *
     * @param offset the offset in the segment at which the record will begin
     * @param number the number of records in the log before this one
     * @param durable the number of records in the log that are durable already
     */
    int encode(ByteBuffer out, long offset, long number, long durable, byte[] payload) {
        int start = out.position();
        out.putInt(0);
        Varint.put(out, payload.length);
        int inSegment = (int) (number - baseSequence);
        out.put((byte) (inSegment >>> 16)).putShort((short) inSegment);
        Varint.put(out, (int) Math.min(number - durable, UNKNOWN_LAG));
        out.put(payload);
        int bytes = out.position() - start;
        out.putInt(start, checksum(offset, out, start, bytes));
        return bytes;
    }

    /**
     * Computes the checksum of the frame that begins at index {@code at} of the buffer, and at
     * {@code offset} of the segment.
     */
    private int checksum(long offset, ByteBuffer frame, int at, int length) {
        prefix.putInt(OFFSET_AT, (int) offset);
        int from = frame.arrayOffset() + at + CHECKSUM_BYTES;
        return Bytes.checksum(prefix.array(), frame.array(), from, length - CHECKSUM_BYTES);
    }

    /** Whether {@code frame} contains exactly one intact record that was written at this offset. */
    boolean isIntact(ByteBuffer frame, long offset) {
        int at = frame.position();
        return frame.remaining() > CHECKSUM_BYTES
                && frame.getInt(at) == checksum(offset, frame, at, frame.remaining());
    }

    /**
     * Reads the fields before the payload, without verifying the checksum. Returns null if no
     * record can begin with these bytes.
     */
    @Nullable Head readHead(ByteBuffer in) {
        int start = in.position();
        try {
            in.getInt();
            int length = Varint.get(in, 4);
            long sequence = baseSequence + ((in.getShort() & 0xffff) << 8 | (in.get() & 0xff));
            int lag = Varint.get(in, 2);
            long watermark = lag == UNKNOWN_LAG ? 0 : sequence - lag;
            return length < 1 || length > MAX_PAYLOAD || lag < 0 || watermark < 0
                    ? null
                    : new Head(sequence, watermark, in.position() - start, length);
        } catch (BufferUnderflowException cutOff) {
            return null;
        }
    }
}
