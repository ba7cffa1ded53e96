package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A small file that is always replaced as a whole, with a checksum. Used on workers only.
 *
 * <p>Its format is {@code magic u32 | version u16 | length u32 | body | crc32c u32}. To replace it,
 * a temporary file is written, synced, and renamed over the old one. Then the directory is synced.
 * So after a crash, either the old or the new file is there.
 *
 * @param magic the number that identifies this kind of file
 */
public record ChecksummedFile(Disk disk, String directory, String name, int magic) {

    /** The format version that {@link #write(byte[])} uses. */
    public static final int VERSION = 1;

    private static final int HEAD_BYTES = 10;
    private static final int TAIL_BYTES = 4;

    /** Bounds what is read of a damaged or foreign file. */
    private static final int MAX_BYTES = 256 << 20;

    public String path() {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    public record Contents(int version, byte[] body) {}

    /** Thrown if a file exists but fails its check. */
    public static final class DamagedException extends IOException {

        private static final long serialVersionUID = 1L;

        public DamagedException(String message) {
            super(message);
        }
    }

    /**
     * Creates a directory and its parents, so that they survive a power loss. Directories that
     * exist are synced too, because the process that created them may have ended before it synced
     * them.
     */
    static void makeDirectory(Disk disk, String directory) throws IOException {
        disk.createDirectories(directory);
        for (String at = directory; !at.isEmpty(); ) {
            at = at.substring(0, Math.max(0, at.lastIndexOf('/')));
            disk.syncDirectory(at);
        }
    }

    public void write(byte[] body) throws IOException {
        write(VERSION, body);
    }

    public void write(int version, byte[] body) throws IOException {
        replace(disk, directory, path(), encode(magic, version, body));
    }

    /**
     * Overwrites a file of the same size in place, for which most file systems need no space. This
     * is atomic only if the file is smaller than a sector.
     */
    public void overwrite(byte[] body) throws IOException {
        try (DiskFile file = disk.open(path())) {
            file.write(0, ByteBuffer.wrap(encode(magic, VERSION, body)));
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    /** Replaces a file durably. If the new file cannot be written, the old one remains. */
    public static void replace(Disk disk, String directory, String path, byte[] bytes)
            throws IOException {
        String temporary = path + ".tmp";
        try (DiskFile file = disk.open(temporary)) {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(bytes));
            file.sync();
            disk.rename(temporary, path);
        } catch (IOException failure) {
            try {
                disk.delete(temporary);
            } catch (IOException second) {
                failure.addSuppressed(second);
            }
            throw failure;
        }
        disk.syncDirectory(directory);
    }

    /**
     * Reads the file. Returns null if it does not exist; throws {@link DamagedException} if it
     * fails its check.
     */
    public @Nullable Contents read() throws IOException {
        if (!disk.exists(path())) {
            return null;
        }
        try (DiskFile file = disk.open(path())) {
            FileChunk head = FileChunk.read(file, 0, HEAD_BYTES);
            // A file whose head does not fit it is damaged, and may be too large for the memory.
            ByteBuffer fields = ByteBuffer.wrap(head.bytes());
            boolean fits =
                    fields.getInt(0) == magic
                            && fields.getInt(6) == file.size() - HEAD_BYTES - TAIL_BYTES;
            FileChunk all = fits ? FileChunk.read(file, 0, Math.min(file.size(), MAX_BYTES)) : head;
            Contents contents = decode(magic, all.bytes());
            if (contents == null) {
                String why = all.whole() ? "does not pass its checksum" : "cannot be read";
                throw new DamagedException(path() + " " + why);
            }
            return contents;
        }
    }

    public static byte[] encode(int magic, int version, byte[] body) {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + body.length + TAIL_BYTES);
        out.putInt(magic).putShort((short) version).putInt(body.length).put(body);
        out.putInt(checksum(out.array(), out.position()));
        return out.array();
    }

    /** Decodes the bytes of a checked file; returns null if they are incomplete or damaged. */
    public static @Nullable Contents decode(int magic, byte[] bytes) {
        int bodyEnd = bytes.length - TAIL_BYTES;
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return bodyEnd < HEAD_BYTES
                        || in.getInt(0) != magic
                        || in.getInt(6) != bodyEnd - HEAD_BYTES
                        || in.getInt(bodyEnd) != checksum(bytes, bodyEnd)
                ? null
                : new Contents(in.getShort(4), Arrays.copyOfRange(bytes, HEAD_BYTES, bodyEnd));
    }

    public static int checksum(byte[] bytes, int length) {
        return Bytes.checksum(new byte[0], bytes, 0, length);
    }
}
