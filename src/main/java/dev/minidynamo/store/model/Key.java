package dev.minidynamo.store.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A key: 1 to 1,024 bytes of any value, compared as unsigned bytes.
 *
 * <p>The bytes are never decoded as text on their way from the raw URI to the disk. So two
 * different keys always stay different.
 */
public final class Key implements Comparable<Key> {

    /** The maximum length of a key. It is small, because every key is kept in memory. */
    public static final int MAX_BYTES = 1024;

    private final byte[] bytes;

    private Key(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Creates a key from {@code bytes} without copying them. The caller must not modify the array
     * any more.
     */
    public static Key of(byte[] bytes) {
        if (bytes.length < 1 || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a key has 1 to " + MAX_BYTES + " bytes, not " + bytes.length);
        }
        return new Key(bytes);
    }

    /** Returns the key whose bytes are the UTF-8 encoding of {@code text}. */
    public static Key utf8(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the key's own array, which must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the key's position on the ring, an unsigned 64-bit number. */
    public long token() {
        long hash = Bytes.hash(bytes, 0, bytes.length);
        return HiddenKey.roleOf(this) == null ? hash : HiddenKey.tokenOf(this, hash);
    }

    /** Whether this is a {@link HiddenKey}, which clients must not see among their own keys. */
    public boolean isHidden() {
        return HiddenKey.hasReservedPrefix(this);
    }

    public boolean startsWith(byte[] prefix) {
        return bytes.length >= prefix.length
                && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    @Override
    public int compareTo(Key other) {
        return Bytes.compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Key other && Arrays.equals(bytes, other.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /**
     * Returns the key as UTF-8 text. If the text has a backslash or anything that is not printable,
     * every backslash and every byte other than printable ASCII is shown as {@code \xHH}. A hidden
     * key is shown by its role, as in "ballot of seat".
     */
    @Override
    public String toString() {
        HiddenKey role = HiddenKey.roleOf(this);
        if (role != null) {
            return role.word() + " of " + HiddenKey.clientKeyOf(this);
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xFFFD || c == '\\')) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        for (byte b : bytes) {
            boolean plain = b >= 0x20 && b < 0x7f && b != '\\';
            out.append(plain ? (char) b + "" : "\\x" + NumberPadding.hex(b & 0xff, 2));
        }
        return out.toString();
    }
}
