package dev.minidynamo.store.model;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Operations on bytes for which a JVM has special instructions and a browser has none. So this
 * class has a second version for browsers, in {@code src/browser}. All numbers are big-endian.
 */
public final class Bytes {

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final Hasher64 HASHER = Hashing.xxh3_64();

    private Bytes() {}

    public static long getLong(byte[] from, int at) {
        return (long) LONG.get(from, at);
    }

    public static void putLong(byte[] to, int at, long value) {
        LONG.set(to, at, value);
    }

    public static int getInt(byte[] from, int at) {
        return (int) INT.get(from, at);
    }

    public static void putInt(byte[] to, int at, int value) {
        INT.set(to, at, value);
    }

    /** Compares two arrays in lexicographic order. The bytes count as unsigned. */
    public static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }

    /** Compares the bytes of {@code a} from {@code from} up to {@code to} with all of {@code b}. */
    public static int compare(byte[] a, int from, int to, byte[] b) {
        return Arrays.compareUnsigned(a, from, to, b, 0, b.length);
    }

    public static long hash(byte[] bytes, int from, int length) {
        return HASHER.hashBytesToLong(bytes, from, length);
    }

    /**
     * Returns the CRC-32C checksum (Castagnoli) of {@code head}, followed by the {@code length}
     * bytes of {@code bytes} that begin at {@code from}.
     */
    public static int checksum(byte[] head, byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(head);
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
