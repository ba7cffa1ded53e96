package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The binary format of {@link Siblings} in logs, messages and clients' contexts. */
public final class SiblingsCodec {

    /** The size of a version whose writer has a name of one character. */
    public static final int MIN_VERSION_BYTES = 8 + 4 + 1 + 1;

    private SiblingsCodec() {}

    public static byte[] encode(Siblings siblings) {
        WireWriter out = new WireWriter(256 + siblings.valueBytes());
        write(out, siblings.floor());
        out.u16(siblings.seen().size());
        siblings.seen().forEach(version -> write(out, version));
        out.u16(siblings.values().size());
        for (Cell.Live value : siblings.values()) {
            write(out, value.version());
            out.i64(value.expiresAtMillis()).text16(value.contentType()).bytes32(value.value());
        }
        return out.toByteArray();
    }

    private static void write(WireWriter out, Version version) {
        out.i64(version.timestamp()).i32(version.incarnation()).ascii8(version.writer().value());
    }

    /** Decodes siblings; throws {@link IllegalArgumentException} if the bytes are not valid. */
    public static Siblings decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            Version floor = version(in);
            List<Version> seen = new ArrayList<>();
            for (int left = in.getShort() & 0xffff; left > 0; left--) {
                seen.add(version(in));
            }
            List<Cell.Live> values = new ArrayList<>();
            for (int left = in.getShort() & 0xffff; left > 0; left--) {
                values.add(value(in));
            }
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("unexpected bytes after the siblings");
            }
            return new Siblings(floor, seen, values);
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("the siblings are truncated", tooShort);
        }
    }

    public static Version version(ByteBuffer in) {
        long timestamp = in.getLong();
        int incarnation = in.getInt();
        String writer = new String(bytes(in, in.get() & 0xff), StandardCharsets.US_ASCII);
        return new Version(timestamp, new NodeId(writer), incarnation);
    }

    public static Cell.Live value(ByteBuffer in) {
        Version version = version(in);
        long expiresAtMillis = in.getLong();
        String type = new String(bytes(in, in.getShort() & 0xffff), StandardCharsets.UTF_8);
        return new Cell.Live(version, bytes(in, in.getInt()), type, expiresAtMillis);
    }

    /** Reads bytes; checks the length before it allocates memory. */
    public static byte[] bytes(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
