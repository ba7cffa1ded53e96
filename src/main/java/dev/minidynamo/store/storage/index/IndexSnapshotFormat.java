package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.store.storage.wal.ChecksummedFile.DamagedException;
import dev.minidynamo.store.storage.wal.LogPosition;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The blocks of an index snapshot: a head with the point of the log from which to replay, buckets,
 * and a tail with the writers.
 *
 * <p>Each block is {@code length u32 | crc32c u32 | bytes}. The checksum also covers the number of
 * the block, so that a block in the wrong place is detected.
 */
public final class IndexSnapshotFormat {

    /** The name of the snapshot in the directory of the log. */
    public static final String FILE_NAME = "snapshot";

    private static final int VERSION = 1;
    private static final int FRAME = 8;
    private static final int HEAD_BYTES = 30;

    /** Keeps a damaged length from allocating gigabytes. */
    private static final int MAX_BLOCK = 64 << 20;

    private static final int MAGIC = 0x4d445350; // MDSP
    private static final int END = 0x4d44454e; // MDEN

    private IndexSnapshotFormat() {}

    /**
     * Loads a snapshot into an index, and returns the point of the log at which the replay begins.
     * After an exception, the index is incomplete and must not be used.
     */
    public static LogPosition load(Disk disk, String path, KeyIndex index) throws IOException {
        return read(disk, path, body -> readBuckets(body, index), body -> readTail(body, index));
    }

    /**
     * Returns the point of the log at which the replay begins. It verifies the checksums of all
     * blocks, but loads none of them.
     */
    public static LogPosition readMark(Disk disk, String path) throws IOException {
        return read(disk, path, _ -> {}, IndexSnapshotFormat::requireTail);
    }

    private interface BlockReader {
        void read(byte[] body) throws DamagedException;
    }

    private static LogPosition read(Disk disk, String path, BlockReader buckets, BlockReader tail)
            throws IOException {
        try (DiskFile file = disk.open(path)) {
            long size = file.size();
            byte[] body = block(file, 0, size, 0);
            LogPosition mark = readHead(body);
            long at = (long) FRAME + body.length;
            for (int number = 1; at < size; number++) {
                body = block(file, at, size, number);
                at += FRAME + body.length;
                if (at < size) {
                    buckets.read(body);
                }
            }
            tail.read(body);
            return mark;
        }
    }

    private static void requireTail(byte[] body) throws DamagedException {
        if (body.length < Integer.BYTES || ByteBuffer.wrap(body).getInt() != END) {
            throw new DamagedException("its tail is missing");
        }
    }

    private static byte[] block(DiskFile file, long at, long size, int number) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(FRAME);
        int read = file.read(at, head);
        int length = head.getInt(0);
        if (read < FRAME || length < 1 || length > MAX_BLOCK || at + FRAME + length > size) {
            throw new DamagedException("a block does not fit the file");
        }
        byte[] body = new byte[length];
        file.read(at + FRAME, ByteBuffer.wrap(body));
        if (head.getInt(4) != checksum(number, body)) {
            throw new DamagedException("a block does not pass its checksum");
        }
        return body;
    }

    public static ByteBuffer block(int number, byte[] body) {
        ByteBuffer out = ByteBuffer.allocate(FRAME + body.length);
        return out.putInt(body.length).putInt(checksum(number, body)).put(body).flip();
    }

    private static int checksum(int number, byte[] bytes) {
        byte[] head = ByteBuffer.allocate(4).putInt(number).array();
        return Bytes.checksum(head, bytes, 0, bytes.length);
    }

    public static byte[] head(LogPosition mark) {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES);
        mark.write(out.putInt(MAGIC).putShort((short) VERSION));
        return out.array();
    }

    private static LogPosition readHead(byte[] body) throws DamagedException {
        ByteBuffer in = ByteBuffer.wrap(body);
        if (body.length != HEAD_BYTES || in.getInt() != MAGIC || in.getShort() != VERSION) {
            throw new DamagedException("its head is not of this version");
        }
        return LogPosition.read(in);
    }

    /** Loads the buckets of a block into {@code index}. */
    public static void readBuckets(byte[] body, KeyIndex index) throws DamagedException {
        ByteBuffer in = ByteBuffer.wrap(body);
        try {
            while (in.hasRemaining()) {
                int leaf = in.getShort() & 0xffff;
                IndexBucket bucket = IndexBucket.read(in);
                if (!bucket.consistent() || index.bucket(leaf).count > 0) {
                    throw new DamagedException("a bucket contradicts itself");
                }
                index.load(leaf, bucket);
            }
        } catch (BufferUnderflowException cutOff) {
            throw new DamagedException("a bucket does not fit its block");
        }
    }

    public static byte[] tail(KeyIndex index, long entries) {
        WriterIdTable writers = index.writers;
        int size = 16;
        for (WriterIdTable.Writer writer : writers.all()) {
            size += 5 + writer.node().value().length();
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putInt(END).putLong(entries).putInt(writers.all().size());
        for (WriterIdTable.Writer writer : writers.all()) {
            byte[] name = writer.node().value().getBytes(StandardCharsets.UTF_8);
            out.put((byte) name.length).put(name).putInt(writer.incarnation());
        }
        return out.array();
    }

    public static void readTail(byte[] body, KeyIndex index) throws DamagedException {
        try {
            ByteBuffer in = ByteBuffer.wrap(body);
            boolean fits = in.getInt() == END && in.getLong() == index.size();
            for (int left = in.getInt(); left > 0; left--) {
                byte[] name = SiblingsCodec.bytes(in, in.get() & 0xff);
                NodeId node = new NodeId(new String(name, StandardCharsets.UTF_8));
                index.writers.numberOf(node, in.getInt());
            }
            index.reuseWriters();
            if (!fits || in.hasRemaining()) {
                throw new DamagedException("its tail does not fit its buckets");
            }
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            throw new DamagedException("its tail is broken");
        }
    }
}
