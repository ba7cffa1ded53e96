package dev.minidynamo.store.storage.records;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.store.storage.wal.Varint;
import dev.minidynamo.store.version.LastWriteWinsRule;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A key and its cell, as stored in a log record.
 *
 * <p>{@code flags u8 | millis u48 | counter varint | writer | incarnation u32 | key length varint |
 * key | [content type length u16, content type] | [expiry u64] | value}. Flags: 1 tombstone, 2
 * content type, 4 expiry; the upper five bits are the length of the writer minus one. Flags 1 and 4
 * together mean that the node no longer holds this version ({@code removed}). Flags 1 and 2
 * together mean siblings, which have a format of their own ({@link SiblingsCodec}). A cell can be
 * encoded in only one way, so its hash is the same on every node.
 *
 * @param removed whether the record means that the node no longer holds this version of the key,
 *     nor any older one. If so, the cell is a tombstone that only carries the version.
 * @param hash of key, version and contents; never 0 for a cell that the node holds
 */
public record CellRecord(Key key, Cell cell, boolean removed, long hash) {

    /** The format version of logs that can have these records. Version 1 had no siblings. */
    public static final int VERSION = 2;

    private static final int TOMBSTONE = 1;
    private static final int CONTENT_TYPE = 2;
    private static final int EXPIRES = 4;
    private static final int REMOVED = TOMBSTONE | EXPIRES;
    private static final int SIBLINGS = TOMBSTONE | CONTENT_TYPE;
    private static final int KINDS = TOMBSTONE | CONTENT_TYPE | EXPIRES;

    /**
     * The size of the summary before siblings: the number of values, the time at which the last of
     * them expires, and their total size.
     */
    private static final int SUMMARY_BYTES = 2 + 8 + 4;

    private static final int WRITER_SHIFT = 3;
    private static final int HEAD_BYTES = 1 + 6 + 3 + 32 + 4 + 2;
    private static final int MAX_CONTENT_TYPE = 0xffff;
    private static final int MAX_COUNTER = (1 << Version.COUNTER_BITS) - 1;

    /** The format of the records of a log. By default, each record is one cell. */
    public interface Format {

        default byte[] wrap(byte[] record) {
            return record;
        }

        /**
         * Decodes a record of the log. Throws one of the exceptions that {@link #readKnown} catches
         * if the format is unknown.
         */
        default List<CellRecord> read(ByteBuffer payload) {
            return List.of(CellRecord.read(payload));
        }

        /** Decodes a record of the log; returns an empty list if the format is unknown. */
        default List<CellRecord> readKnown(ByteBuffer payload) {
            try {
                return read(payload);
            } catch (BufferUnderflowException | IllegalArgumentException unknown) {
                return List.of();
            }
        }
    }

    public static CellRecord of(Key key, Cell cell) {
        return of(key, cell, encode(key, cell));
    }

    public static CellRecord of(Key key, Cell cell, byte[] encoded) {
        return new CellRecord(key, cell, false, hash(ByteBuffer.wrap(encoded)));
    }

    private static long hash(ByteBuffer record) {
        int from = record.arrayOffset() + record.position();
        long hash = Bytes.hash(record.array(), from, record.remaining());
        return hash == 0 ? 1 : hash;
    }

    public boolean expires() {
        return cell.hasValue() && cell.deadSinceMillis() != Long.MAX_VALUE;
    }

    /**
     * Whether this record takes the place of an earlier record of its key in the same log. If it is
     * {@link #removed}, the key then has no record.
     *
     * <p>The higher version wins. Of two equal versions, the later record wins: either it replaced
     * the first one, or it is a copy that compaction has made. Of two records with siblings, the
     * later one wins too: it has an older version only if the first one could not be read when it
     * was replaced.
     */
    public boolean replaces(Version earlier, boolean earlierHasSiblings) {
        return (earlierHasSiblings && cell instanceof Siblings)
                || LastWriteWinsRule.compare(earlier, cell.version()) <= 0;
    }

    // ---- writing

    public static byte[] encode(Key key, Cell cell) {
        return switch (cell) {
            case Cell.Live live -> encode(key, live);
            case Cell.Tombstone(Version version) -> head(TOMBSTONE, key, version, 0);
            case Siblings siblings -> encode(key, siblings);
        };
    }

    private static byte[] encode(Key key, Cell.Live live) {
        boolean typed = !live.contentType().equals(Cell.DEFAULT_CONTENT_TYPE);
        boolean expires = live.expiresAtMillis() != Cell.NEVER;
        byte[] type = live.contentType().getBytes(StandardCharsets.UTF_8);
        if (type.length > MAX_CONTENT_TYPE) {
            throw new IllegalArgumentException(
                    "a content type has at most 65,535 bytes, not " + type.length);
        }
        int more = (typed ? 2 + type.length : 0) + (expires ? 8 : 0) + live.value().length;
        int flags = (typed ? CONTENT_TYPE : 0) | (expires ? EXPIRES : 0);
        byte[] record = head(flags, key, live.version(), more);
        ByteBuffer out = ByteBuffer.wrap(record, record.length - more, more);
        if (typed) {
            out.putShort((short) type.length).put(type);
        }
        if (expires) {
            out.putLong(live.expiresAtMillis());
        }
        out.put(live.value());
        return record;
    }

    private static byte[] encode(Key key, Siblings cell) {
        byte[] encoded = SiblingsCodec.encode(cell);
        int more = SUMMARY_BYTES + encoded.length;
        boolean expires = cell.hasValue() && cell.deadSinceMillis() != Long.MAX_VALUE;
        byte[] record = head(SIBLINGS, key, cell.version(), more);
        ByteBuffer.wrap(record, record.length - more, more)
                .putShort((short) cell.values().size())
                .putLong(expires ? cell.deadSinceMillis() : Cell.NEVER)
                .putInt(cell.valueBytes())
                .put(encoded);
        return record;
    }

    /**
     * Returns a record which means that the node no longer holds this version of the key, nor any
     * older one.
     */
    public static byte[] encodeRemoval(Key key, Version version) {
        return head(REMOVED, key, version, 0);
    }

    /** Returns the beginning of a record, up to its key, with room for {@code more} bytes. */
    private static byte[] head(int flags, Key key, Version version, int more) {
        byte[] writer = version.writer().value().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + key.bytes().length);
        out.put((byte) (flags | (writer.length - 1) << WRITER_SHIFT));
        out.putShort((short) (version.wallMillis() >>> 32)).putInt((int) version.wallMillis());
        Varint.put(out, (int) version.timestamp() & MAX_COUNTER);
        out.put(writer).putInt(version.incarnation());
        Varint.put(out, key.bytes().length);
        out.put(key.bytes());
        return Arrays.copyOf(out.array(), out.position() + more);
    }

    // ---- reading

    /**
     * Decodes a record that takes all of {@code in}. Throws the same exceptions as {@link
     * Format#read}.
     */
    public static CellRecord read(ByteBuffer in) {
        long hash = hash(in);
        int flags = in.get() & 0xff;
        long millis = (in.getShort() & 0xffffL) << 32 | (in.getInt() & 0xffff_ffffL);
        int counter = Varint.get(in, 3);
        int kind = flags & KINDS;
        if (counter < 0 || counter > MAX_COUNTER || kind == KINDS) {
            throw new IllegalArgumentException("no record has this form");
        }
        NodeId writer = new NodeId(text(in, (flags >>> WRITER_SHIFT) + 1));
        Version version = new Version(Version.timestampOf(millis) | counter, writer, in.getInt());
        Key key = Key.of(SiblingsCodec.bytes(in, Varint.get(in, 2)));
        if (kind == SIBLINGS) {
            in.position(in.position() + SUMMARY_BYTES);
            Cell cell = SiblingsCodec.decode(SiblingsCodec.bytes(in, in.remaining()));
            return new CellRecord(key, cell, false, hash);
        }
        if ((kind & TOMBSTONE) == 0) {
            return new CellRecord(key, readLive(kind, version, in), false, hash);
        }
        if (in.hasRemaining()) {
            throw new IllegalArgumentException("nothing follows the key of a tombstone");
        }
        return new CellRecord(key, new Cell.Tombstone(version), kind == REMOVED, hash);
    }

    private static Cell.Live readLive(int kind, Version version, ByteBuffer in) {
        boolean typed = (kind & CONTENT_TYPE) != 0;
        String type = typed ? text(in, in.getShort() & 0xffff) : Cell.DEFAULT_CONTENT_TYPE;
        long expiresAtMillis = (kind & EXPIRES) == 0 ? Cell.NEVER : in.getLong();
        byte[] value = SiblingsCodec.bytes(in, in.remaining());
        return new Cell.Live(version, value, type, expiresAtMillis);
    }

    private static String text(ByteBuffer in, int length) {
        return new String(SiblingsCodec.bytes(in, length), StandardCharsets.UTF_8);
    }
}
