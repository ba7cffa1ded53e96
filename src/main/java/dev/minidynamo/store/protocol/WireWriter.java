package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Writes messages to a growing byte array, in big-endian order; see {@link WireReader}. */
final class WireWriter {

    private ByteBuffer out;

    WireWriter(int capacity) {
        out = ByteBuffer.allocate(capacity);
    }

    int length() {
        return out.position();
    }

    byte[] toByteArray() {
        byte[] written = new byte[out.position()];
        out.get(0, written);
        return written;
    }

    /** Discards everything after the first {@code kept} bytes. */
    void truncate(int kept) {
        out.position(kept);
    }

    WireWriter u8(int value) {
        ensureCapacity(1).put((byte) value);
        return this;
    }

    WireWriter flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Writes the ordinal of {@code value}. */
    WireWriter choice(Enum<?> value) {
        return u8(value.ordinal());
    }

    WireWriter u16(int value) {
        ensureCapacity(2).putShort((short) value);
        return this;
    }

    WireWriter i32(int value) {
        ensureCapacity(4).putInt(value);
        return this;
    }

    WireWriter i64(long value) {
        ensureCapacity(8).putLong(value);
        return this;
    }

    /**
     * Writes the sign in the lowest bit, and seven bits in each byte, so that small numbers are
     * short.
     */
    WireWriter signedVarint(long value) {
        long rest = value << 1 ^ value >> 63;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            u8((int) rest | 0x80);
        }
        return u8((int) rest);
    }

    private WireWriter raw(byte[] value) {
        ensureCapacity(value.length).put(value);
        return this;
    }

    /** Writes bytes after their length in 16 bits. */
    WireWriter bytes16(byte[] value) {
        return u16(value.length).raw(value);
    }

    /** Writes bytes after their length in 32 bits. */
    WireWriter bytes32(byte[] value) {
        return i32(value.length).raw(value);
    }

    /** Writes at most 255 ASCII characters after their length in 8 bits. */
    WireWriter ascii8(String text) {
        return u8(text.length()).raw(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Writes text in UTF-8 after its length in 16 bits; truncates text that is too long. */
    WireWriter text16(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return bytes16(utf8.length <= 0xffff ? utf8 : Arrays.copyOf(utf8, 0xffff));
    }

    /** Writes the number of items, and the items. */
    <T> WireWriter list(List<T> items, Consumer<T> item) {
        i32(items.size());
        items.forEach(item);
        return this;
    }

    /** Writes whether {@code value} is present, and the value if it is. */
    <T> WireWriter optional(@Nullable T value, Consumer<T> part) {
        flag(value != null);
        if (value != null) {
            part.accept(value);
        }
        return this;
    }

    WireWriter node(NodeId node) {
        return ascii8(node.value());
    }

    WireWriter key(Key key) {
        return bytes16(key.bytes());
    }

    WireWriter version(Version version) {
        return i64(version.timestamp()).node(version.writer()).i32(version.incarnation());
    }

    WireWriter watermark(RecordCountWatermark mark) {
        return i32(mark.incarnation()).i64(mark.records());
    }

    WireWriter cell(Cell cell) {
        return switch (cell) {
            case Cell.Live live ->
                    u8(1).version(live.version())
                            .i64(live.expiresAtMillis())
                            .text16(live.contentType())
                            .bytes32(live.value());
            case Cell.Tombstone tombstone -> u8(2).version(tombstone.version());
            case Siblings siblings -> u8(3).bytes32(SiblingsCodec.encode(siblings));
        };
    }

    WireWriter membership(Membership members) {
        return bytes16(MembershipCodec.encode(members));
    }

    private ByteBuffer ensureCapacity(int more) {
        if (out.remaining() < more) {
            int capacity = Math.max(out.capacity() * 2, out.position() + more);
            out = ByteBuffer.allocate(capacity).put(out.flip());
        }
        return out;
    }
}
