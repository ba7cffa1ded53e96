package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.NumberPadding;
import dev.minidynamo.store.ports.Disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * A segment that is written once, as a whole, and belongs to no log. Its file name takes the place
 * of a manifest. The name depends only on the records, so writing them again adds no file.
 *
 * @param identity a hash of the payloads
 */
public record StandaloneSegment(long identity, int records) {

    private static final long SEGMENT = 1;

    private static final String SUFFIX = ".seg";

    private static final int IDENTITY_DIGITS = 16;

    /**
     * Writes records durably, and creates the directory if it is missing. Returns false if this has
     * replaced a file with the same records. Runs on a worker.
     */
    public static boolean write(Disk disk, String directory, List<byte[]> payloads)
            throws IOException {
        long identity = 0;
        for (byte[] payload : payloads) {
            identity = identity * 0x9e3779b97f4a7c15L + Bytes.hash(payload, 0, payload.length);
        }
        StandaloneSegment segment = new StandaloneSegment(identity, payloads.size());
        ChecksummedFile.makeDirectory(disk, directory);
        String path = directory + "/" + segment.name();
        boolean isNew = !disk.exists(path);
        ChecksummedFile.replace(disk, directory, path, segment.encode(payloads));
        return isNew;
    }

    /** Returns the most bytes that a file with these records has. */
    public static int maxBytes(List<byte[]> payloads) {
        return SegmentHeader.BYTES
                + payloads.stream().mapToInt(one -> one.length + RecordFrame.MAX_OVERHEAD).sum();
    }

    private byte[] encode(List<byte[]> payloads) {
        ByteBuffer out = ByteBuffer.allocate(maxBytes(payloads)).put(header().encode());
        RecordFrame frames = new RecordFrame(header());
        for (int i = 0; i < payloads.size(); i++) {
            frames.encode(out, out.position(), i, i, payloads.get(i));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private SegmentHeader header() {
        return new SegmentHeader(identity, SEGMENT, 0);
    }

    private String name() {
        return NumberPadding.hex(identity, IDENTITY_DIGITS) + "-" + records + SUFFIX;
    }

    /** Returns the segment that a file of this name holds; null if it is no such name. */
    public static @Nullable StandaloneSegment named(String name) {
        if (name.length() <= IDENTITY_DIGITS + SUFFIX.length()) {
            return null;
        }
        try {
            int half = IDENTITY_DIGITS / 2;
            long identity =
                    Long.parseLong(name.substring(0, half), 16) << 32
                            | Long.parseLong(name.substring(half, IDENTITY_DIGITS), 16);
            String records = name.substring(IDENTITY_DIGITS + 1, name.length() - SUFFIX.length());
            StandaloneSegment segment = new StandaloneSegment(identity, Integer.parseInt(records));
            return segment.records > 0 && segment.name().equals(name) ? segment : null;
        } catch (NumberFormatException otherName) {
            return null;
        }
    }

    /** Prepares reading the file of this segment. */
    public ReadOnlySegment at(String path) {
        return new ReadOnlySegment(
                path, header(), List.of(), LogPosition.START, new LogPosition(SEGMENT, 0, records));
    }
}
