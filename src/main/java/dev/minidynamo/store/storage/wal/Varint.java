package dev.minidynamo.store.storage.wal;

import java.nio.ByteBuffer;

/**
 * Encodes numbers with seven bits in each byte, the lowest bits first. The top bit is set in all
 * bytes but the last.
 */
public final class Varint {

    private Varint() {}

    public static void put(ByteBuffer out, int value) {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    /** Reads a number of at most {@code max} bytes; returns -1 if it is longer. */
    public static int get(ByteBuffer in, int max) {
        int value = 0;
        for (int i = 0; i < max; i++) {
            byte next = in.get();
            value |= (next & 0x7f) << (7 * i);
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }
}
