package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads messages that a {@link WireWriter} wrote. It checks each length against the remaining bytes
 * before it allocates memory.
 */
final class WireReader {

    private final ByteBuffer bytes;

    WireReader(byte[] message) {
        bytes = ByteBuffer.wrap(message);
    }

    /**
     * Reads a whole message with {@code decoder}.
     *
     * @throws MalformedMessageException if bytes are missing or left over, or if {@code decoder}
     *     throws an {@link IllegalArgumentException}, whose message gives the reason
     */
    static <T> T read(byte[] message, Function<WireReader, T> decoder)
            throws MalformedMessageException {
        WireReader in = new WireReader(message);
        try {
            T read = decoder.apply(in);
            if (!in.isAtEnd()) {
                throw in.malformed(in.bytes.remaining() + " unexpected bytes follow");
            }
            return read;
        } catch (BufferUnderflowException tooShort) {
            throw in.malformed("the message is truncated");
        } catch (IllegalArgumentException invalid) {
            throw in.malformed(String.valueOf(invalid.getMessage()));
        }
    }

    private MalformedMessageException malformed(String what) {
        String place = "near byte " + bytes.position() + " of " + bytes.limit();
        return new MalformedMessageException("malformed message: " + place + ", " + what);
    }

    boolean isAtEnd() {
        return !bytes.hasRemaining();
    }

    int u8() {
        return bytes.get() & 0xff;
    }

    int u16() {
        return bytes.getShort() & 0xffff;
    }

    int i32() {
        return bytes.getInt();
    }

    long i64() {
        return bytes.getLong();
    }

    long signedVarint() {
        long bits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = u8();
            bits |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return bits >>> 1 ^ -(bits & 1);
            }
        }
        throw new IllegalArgumentException("a number has more than 64 bits");
    }

    boolean flag() {
        int value = u8();
        if (value > 1) {
            throw new IllegalArgumentException("a flag is 0 or 1, not " + value);
        }
        return value == 1;
    }

    /** Reads the index of one of {@code values}, and returns this value. */
    <E> E choice(E[] values) {
        int ordinal = u8();
        if (ordinal >= values.length) {
            throw new IllegalArgumentException("the code " + ordinal + " is unknown");
        }
        return values[ordinal];
    }

    byte[] bytes16() {
        return raw(u16());
    }

    byte[] bytes32() {
        return raw(i32());
    }

    String ascii8() {
        return new String(raw(u8()), StandardCharsets.US_ASCII);
    }

    String text16() {
        return new String(bytes16(), StandardCharsets.UTF_8);
    }

    private byte[] raw(int length) {
        return SiblingsCodec.bytes(bytes, length);
    }

    /**
     * Reads a list. Each item must have at least one byte, because the number of items is checked
     * against the remaining bytes.
     */
    <T> List<T> list(Supplier<T> item) {
        return list(Integer.MAX_VALUE, item);
    }

    /** Reads a list of at most {@code max} items. */
    <T> List<T> list(int max, Supplier<T> item) {
        int count = i32();
        if (count < 0 || count > bytes.remaining()) {
            throw new IllegalArgumentException(
                    "a list of " + count + " items does not fit into the message");
        }
        if (count > max) {
            throw new IllegalArgumentException(
                    "at most " + max + " items are allowed, not " + count);
        }
        List<T> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(item.get());
        }
        return items;
    }

    <T> @Nullable T optional(Supplier<T> part) {
        return flag() ? part.get() : null;
    }

    NodeId node() {
        return new NodeId(ascii8());
    }

    Key key() {
        return Key.of(bytes16());
    }

    Version version() {
        return new Version(i64(), node(), i32());
    }

    RecordCountWatermark watermark() {
        return new RecordCountWatermark(i32(), i64());
    }

    Cell cell() {
        int kind = u8();
        return switch (kind) {
            case 1 -> {
                Version version = version();
                long expiresAtMillis = i64();
                String contentType = text16();
                yield new Cell.Live(version, bytes32(), contentType, expiresAtMillis);
            }
            case 2 -> new Cell.Tombstone(version());
            case 3 -> SiblingsCodec.decode(bytes32());
            default -> throw new IllegalArgumentException("the cell type " + kind + " is unknown");
        };
    }

    Membership membership() {
        return MembershipCodec.read(new WireReader(bytes16()));
    }
}
