package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.NumberPadding;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.FileChunk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The file {@code node.json}, which says to which node the data directory belongs. It is JSON, so
 * that people can read it. It has a checksum, so that a flipped bit does not change the name of the
 * node unnoticed.
 *
 * @param incarnation a random number, drawn when the directory was created, or when a copy has
 *     caught up
 */
public record NodeIdentityFile(String cluster, String id, int incarnation) {

    public static final String PATH = "node.json";

    /** Far more than a real file has, so that a foreign one is not read whole. */
    private static final int MAX_BYTES = 4096;

    /** Returns the contents for a node. Special characters in the cluster's name become '_'. */
    public static NodeIdentityFile of(String cluster, String id, int incarnation) {
        StringBuilder name = new StringBuilder();
        cluster.codePoints().map(c -> isPlain(c) ? c : '_').forEach(name::appendCodePoint);
        return new NodeIdentityFile(name.toString(), id, incarnation);
    }

    private static boolean isPlain(int c) {
        boolean letter = (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
        return letter || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '-';
    }

    /** Reads the file; returns null if it is missing, damaged or unreadable. */
    public static @Nullable NodeIdentityFile read(Disk disk) throws IOException {
        if (!disk.exists(PATH)) {
            return null;
        }
        try (DiskFile file = disk.open(PATH)) {
            FileChunk part = FileChunk.read(file, 0, Math.min(file.size(), MAX_BYTES));
            return decode(new String(part.bytes(), StandardCharsets.UTF_8));
        }
    }

    public void write(Disk disk) throws IOException {
        ChecksummedFile.replace(disk, "", PATH, encode().getBytes(StandardCharsets.UTF_8));
    }

    public String encode() {
        String body =
                "{\"format\":1"
                        + field("cluster", cluster)
                        + field("id", id)
                        + field("incarnation", hex(incarnation));
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        int checksum = ChecksummedFile.checksum(bytes, bytes.length);
        return body + field("checksum", hex(checksum)) + "}\n";
    }

    private static String field(String name, String value) {
        return ",\"" + name + "\":\"" + value + "\"";
    }

    private static String hex(int bits) {
        return NumberPadding.hex(Integer.toUnsignedLong(bits), 8);
    }

    public static @Nullable NodeIdentityFile decode(String text) {
        try {
            int incarnation = (int) Long.parseLong(value("incarnation", text), 16);
            NodeIdentityFile found =
                    new NodeIdentityFile(value("cluster", text), value("id", text), incarnation);
            return found.encode().equals(withoutTrailingSpace(text) + "\n") ? found : null;
        } catch (NumberFormatException damaged) {
            return null;
        }
    }

    /** {@link String#stripTrailing} would add a table of Unicode to the program for browsers. */
    private static String withoutTrailingSpace(String text) {
        int end = text.length();
        while (end > 0 && " \t\r\n".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return text.substring(0, end);
    }

    private static String value(String name, String text) {
        String before = "\"" + name + "\":\"";
        int from = text.indexOf(before) + before.length();
        int to = text.indexOf('"', from);
        return to < 0 ? "" : text.substring(from, to);
    }

    @Override
    public String toString() {
        return "node \"" + id + "\" of cluster \"" + cluster + "\"";
    }
}
