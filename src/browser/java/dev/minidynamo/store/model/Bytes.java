package dev.minidynamo.store.model;

/**
 * Operations on bytes, like the class {@code Bytes} in {@code src/main}. This version is for
 * browsers, which lack the special instructions of a JVM, so it is plain Java.
 */
public final class Bytes {

    private static final int POLYNOMIAL = 0x82f63b78; // of CRC-32C, with its bits reversed
    private static final int[] TABLE = new int[256];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            int rest = i;
            for (int bit = 0; bit < 8; bit++) {
                rest = (rest & 1) == 0 ? rest >>> 1 : rest >>> 1 ^ POLYNOMIAL;
            }
            TABLE[i] = rest;
        }
    }

    private Bytes() {}

    public static long getLong(byte[] from, int at) {
        return (long) getInt(from, at) << 32 | getInt(from, at + 4) & 0xffff_ffffL;
    }

    public static void putLong(byte[] to, int at, long value) {
        putInt(to, at, (int) (value >>> 32));
        putInt(to, at + 4, (int) value);
    }

    public static int getInt(byte[] from, int at) {
        return from[at] << 24
                | (from[at + 1] & 0xff) << 16
                | (from[at + 2] & 0xff) << 8
                | from[at + 3] & 0xff;
    }

    public static void putInt(byte[] to, int at, int value) {
        to[at] = (byte) (value >>> 24);
        to[at + 1] = (byte) (value >>> 16);
        to[at + 2] = (byte) (value >>> 8);
        to[at + 3] = (byte) value;
    }

    public static int compare(byte[] a, byte[] b) {
        return compare(a, 0, a.length, b);
    }

    public static int compare(byte[] a, int from, int to, byte[] b) {
        int both = Math.min(to - from, b.length);
        for (int i = 0; i < both; i++) {
            if (a[from + i] != b[i]) {
                return (a[from + i] & 0xff) - (b[i] & 0xff);
            }
        }
        return to - from - b.length;
    }

    public static long hash(byte[] bytes, int from, int length) {
        return Xxh3.hash(bytes, from, length);
    }

    public static int checksum(byte[] head, byte[] bytes, int from, int length) {
        return ~update(update(~0, head, 0, head.length), bytes, from, length);
    }

    private static int update(int before, byte[] bytes, int from, int length) {
        int crc = before;
        for (int i = from; i < from + length; i++) {
            crc = crc >>> 8 ^ TABLE[(crc ^ bytes[i]) & 0xff];
        }
        return crc;
    }
}
