package dev.minidynamo.store.model;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Objects;

/**
 * The keys between two bounds, in the order of {@link Key}. The bounds need not be keys. A prefix
 * is a range too: the keys that begin with {@code ab} lie between {@code ab} and {@code ac}.
 *
 * @param start belongs to the range; empty if there is no lower bound
 * @param end does not belong to the range; null if there is no upper bound
 */
public record KeyRange(byte[] start, byte @Nullable [] end) {

    public static final KeyRange ALL = new KeyRange(new byte[0], null);

    public static KeyRange ofPrefix(byte[] prefix) {
        for (int last = prefix.length - 1; last >= 0; last--) {
            if (prefix[last] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix, last + 1);
                end[last]++;
                return new KeyRange(prefix, end);
            }
        }
        return new KeyRange(prefix, null);
    }

    /** Returns the part of this range from a bound on. */
    public KeyRange from(byte[] bound) {
        return Bytes.compare(bound, start) > 0 ? new KeyRange(bound, end) : this;
    }

    /** Returns the part of this range before a bound. */
    public KeyRange before(byte[] bound) {
        return end == null || Bytes.compare(bound, end) < 0 ? new KeyRange(start, bound) : this;
    }

    /** Returns the part of this range after a key. */
    public KeyRange after(Key key) {
        return from(Arrays.copyOf(key.bytes(), key.bytes().length + 1));
    }

    /** Returns this range without a beginning or an end that lies in another, bounded range. */
    public KeyRange trim(KeyRange other) {
        byte[] otherEnd = Objects.requireNonNull(other.end);
        if (Bytes.compare(start, other.start) >= 0) {
            return from(otherEnd);
        }
        return end != null && Bytes.compare(end, otherEnd) <= 0 ? before(other.start) : this;
    }

    public boolean contains(Key key) {
        return Bytes.compare(key.bytes(), start) >= 0
                && (end == null || Bytes.compare(key.bytes(), end) < 0);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyRange range
                && Arrays.equals(start, range.start)
                && Arrays.equals(end, range.end);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(start) + Arrays.hashCode(end);
    }

    public boolean isEmpty() {
        return end != null && Bytes.compare(start, end) >= 0;
    }
}
