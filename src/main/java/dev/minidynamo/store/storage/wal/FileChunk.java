package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A part of a file, in memory.
 *
 * <p>A page that the disk cannot read is filled with zeros. Its records then fail their checksums,
 * and count as damaged (promise P11). So one bad sector does not keep a node from starting.
 */
public record FileChunk(long start, byte[] bytes, boolean whole) {

    /** The usual unit in which the operating system reads a file, and fails to. */
    static final int PAGE = 4096;

    /**
     * The number of bytes that are read at a time, because a whole segment may not fit into the
     * memory.
     */
    static final int STEP = 1 << 20;

    public static FileChunk read(DiskFile file, long start, long end) {
        byte[] bytes = new byte[(int) Math.max(0, end - start)];
        try {
            file.read(start, ByteBuffer.wrap(bytes));
            return new FileChunk(start, bytes, true);
        } catch (IOException unreadable) {
            for (int at = 0; at < bytes.length; at += PAGE) {
                readPage(file, start, at, bytes);
            }
            return new FileChunk(start, bytes, false);
        }
    }

    private static void readPage(DiskFile file, long start, int at, byte[] bytes) {
        int length = Math.min(PAGE, bytes.length - at);
        try {
            file.read(start + at, ByteBuffer.wrap(bytes, at, length));
        } catch (IOException unreadable) {
            Arrays.fill(bytes, at, at + length, (byte) 0);
        }
    }

    long end() {
        return start + bytes.length;
    }

    /**
     * Returns {@code length} bytes from an offset of the file, or fewer if this part ends before.
     */
    ByteBuffer at(long offset, int length) {
        int from = (int) Math.min(offset - start, bytes.length);
        return ByteBuffer.wrap(bytes, from, Math.min(length, bytes.length - from));
    }

    /**
     * Returns the offset after the last byte that is not zero, or {@code from} if all are zero. If
     * some bytes cannot be read, returns the size of the file.
     */
    static long usedEnd(DiskFile file, long from) throws IOException {
        long used = from;
        for (long at = from; at < file.size(); at += STEP) {
            FileChunk part = read(file, at, Math.min(file.size(), at + STEP));
            if (!part.whole) {
                return file.size();
            }
            int length = part.bytes.length;
            while (length > 0 && part.bytes[length - 1] == 0) {
                length--;
            }
            used = length > 0 ? at + length : used;
        }
        return used;
    }
}
