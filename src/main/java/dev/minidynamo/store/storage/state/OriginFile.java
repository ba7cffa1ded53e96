package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.FileTimes;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The file by which a node notices that its folder was copied. It records the name and the times of
 * a <i>marker</i>, a file that the node creates and never changes. A copy of the marker has other
 * times, whereas renaming the folder keeps them. Used on workers only.
 *
 * <p>Each start and each clean stop creates a marker with a new name. Otherwise a copy that is
 * written back over the folder could leave the marker as it is.
 *
 * <p>Some programs keep both times. The file therefore also records the path of the folder, at
 * which such a duplicate finds its original.
 *
 * @param directory the directory of the store, which holds both files
 */
public record OriginFile(Disk disk, String directory) {

    private static final int MAGIC = 0x4d444f52; // MDOR
    private static final String MARKER = "marker.";

    /** The file that {@code copy-folder.sh} adds to a backup. */
    private static final String BACKUP = "is-backup";

    /** The length of the fields that every record has. Records of 2.1.0 end after them. */
    private static final int BASIC_BYTES = 4 * Long.BYTES + 2;

    /** The length of the fields before the path. */
    private static final int FIXED_BYTES = BASIC_BYTES + 1 + Long.BYTES;

    /**
     * The content of the file.
     *
     * @param marker the number in the name of the marker
     * @param path the {@link Disk#realPath} of the folder; empty if it is not known
     */
    public record Content(long marker, FileTimes times, FolderIdentity identity, String path) {}

    public ChecksummedFile file() {
        return new ChecksummedFile(disk, directory, "origin", MAGIC);
    }

    /** Returns the record, or null if the file is missing or has another form. */
    public @Nullable Content read() throws IOException {
        ChecksummedFile.Contents contents = file().read();
        return contents == null || contents.version() != ChecksummedFile.VERSION
                ? null
                : decode(contents.body());
    }

    /** Whether a backup was copied into the folder, and no record says so yet. */
    public boolean hasBackupFile() throws IOException {
        return disk.exists(pathOf(BACKUP));
    }

    /** Whether this is the very folder that a record describes, wherever it is now. */
    public boolean isOriginalOf(Content recorded) throws IOException {
        return hasMarkerOf(recorded) && !hasOriginalAt(recorded.path());
    }

    /**
     * Whether the folder from which this one was duplicated is at a path. A renamed folder leaves
     * nothing there, and a new node at that path has another incarnation.
     */
    private boolean hasOriginalAt(String path) {
        try {
            Disk other = path.isEmpty() ? null : disk.otherFolderAt(path);
            if (other == null) {
                return false;
            }
            OriginFile origin = new OriginFile(other, directory);
            Content recorded = origin.read();
            NodeIdentityFile node = NodeIdentityFile.read(other);
            return recorded != null
                    && origin.hasMarkerOf(recorded)
                    && node != null
                    && node.equals(NodeIdentityFile.read(disk));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private boolean hasMarkerOf(Content recorded) throws IOException {
        String path = pathOf(MARKER + recorded.marker());
        return disk.exists(path) && disk.times(path).equals(recorded.times());
    }

    /** Creates a new marker, and records it. After a failure, the earlier record is still valid. */
    public void write(FolderIdentity identity) throws IOException {
        List<String> earlier =
                disk.list(directory).stream().filter(name -> name.startsWith(MARKER)).toList();
        long number = 1 + earlier.stream().mapToLong(OriginFile::numberOf).max().orElse(0);
        String marker = pathOf(MARKER + number);
        try (DiskFile file = disk.open(marker)) {
            // The write makes the two times differ. Some programs that copy files keep the time of
            // the last write, and use it as the time of creation too.
            file.write(0, ByteBuffer.wrap(new byte[] {'\n'}));
            file.sync();
        } catch (IOException failure) {
            disk.delete(marker);
            throw failure;
        }
        disk.syncDirectory(directory);
        file().write(encode(new Content(number, disk.times(marker), identity, disk.realPath())));
        for (String name : earlier) {
            disk.delete(pathOf(name));
        }
        if (identity.isUncheckedCopy() && hasBackupFile()) {
            disk.delete(pathOf(BACKUP));
            disk.syncDirectory(directory);
        }
    }

    private String pathOf(String name) {
        return directory + "/" + name;
    }

    private static long numberOf(String marker) {
        try {
            return Long.parseLong(marker.substring(MARKER.length()));
        } catch (NumberFormatException renamed) {
            return 0;
        }
    }

    private static byte[] encode(Content content) {
        ClusterClaim claim = content.identity().claim();
        ClusterId drawnFrom = claim == null ? null : claim.drawnFrom();
        byte[] path = content.path().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + path.length)
                .putLong(content.marker())
                .putLong(content.times().createdNanos())
                .putLong(content.times().modifiedNanos())
                .putLong(claim == null ? 0 : claim.id().value())
                .put((byte) (claim == null ? 0 : 1 + claim.status().ordinal()))
                .put((byte) content.identity().kind().ordinal())
                .put((byte) (drawnFrom == null ? 0 : 1))
                .putLong(drawnFrom == null ? 0 : drawnFrom.value())
                .put(path)
                .array();
    }

    /** Returns the content in the body of the file, or null if the body has another form. */
    public static @Nullable Content decode(byte[] body) {
        if (body.length != BASIC_BYTES && body.length < FIXED_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        long marker = in.getLong();
        FileTimes times = new FileTimes(in.getLong(), in.getLong());
        ClusterId id = new ClusterId(in.getLong());
        int status = Byte.toUnsignedInt(in.get());
        int kind = Byte.toUnsignedInt(in.get());
        ClusterClaim.Status[] statuses = ClusterClaim.Status.values();
        FolderIdentity.Kind[] kinds = FolderIdentity.Kind.values();
        if (status > statuses.length || kind >= kinds.length) {
            return null;
        }
        ClusterId drawnFrom = null;
        String path = "";
        if (in.hasRemaining()) {
            drawnFrom = in.get() == 0 ? null : new ClusterId(in.getLong());
            path = new String(body, FIXED_BYTES, body.length - FIXED_BYTES, StandardCharsets.UTF_8);
        }
        ClusterClaim claim =
                status == 0 ? null : new ClusterClaim(id, statuses[status - 1], drawnFrom);
        return new Content(marker, times, new FolderIdentity(claim, kinds[kind]), path);
    }

    /** Returns the body of a file that holds an identity, for {@link #identityIn}. */
    static byte[] bytesOf(FolderIdentity identity) {
        return encode(new Content(0, new FileTimes(0, 0), identity, ""));
    }

    static FolderIdentity identityIn(byte[] bytes) {
        return Objects.requireNonNull(decode(bytes)).identity();
    }
}
