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
import java.util.List;
import java.util.Objects;

/**
 * The file by which a node notices that its folder was copied. It records the name and the times of
 * a <i>marker</i>, a file that the node creates and never changes. A copy of the marker has other
 * times, whereas renaming the folder keeps them. Used on workers only.
 *
 * <p>Each start creates a marker with a new name. Otherwise a copy that is written back over the
 * folder could leave the marker as it is.
 *
 * @param directory the directory of the store, which holds both files
 */
public record OriginFile(Disk disk, String directory) {

    private static final int MAGIC = 0x4d444f52; // MDOR
    private static final String MARKER = "marker.";
    private static final int BYTES = 4 * Long.BYTES + 2;

    /** The content of the file; {@code marker} is the number in the name of the marker. */
    public record Content(long marker, FileTimes times, FolderIdentity identity) {}

    public ChecksummedFile file() {
        return new ChecksummedFile(disk, directory, "origin", MAGIC);
    }

    /** Whether the folder has the very marker that a record describes. */
    public boolean hasMarkerOf(Content recorded) throws IOException {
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
        file().write(encode(new Content(number, disk.times(marker), identity)));
        for (String name : earlier) {
            disk.delete(pathOf(name));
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
        return ByteBuffer.allocate(BYTES)
                .putLong(content.marker())
                .putLong(content.times().createdNanos())
                .putLong(content.times().modifiedNanos())
                .putLong(claim == null ? 0 : claim.id().value())
                .put((byte) (claim == null ? 0 : 1 + claim.status().ordinal()))
                .put((byte) (content.identity().isUncheckedCopy() ? 1 : 0))
                .array();
    }

    /** Returns the content in the body of the file, or null if the body has another form. */
    public static @Nullable Content decode(byte[] body) {
        if (body.length != BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        long marker = in.getLong();
        FileTimes times = new FileTimes(in.getLong(), in.getLong());
        ClusterId id = new ClusterId(in.getLong());
        int status = Byte.toUnsignedInt(in.get());
        ClusterClaim.Status[] all = ClusterClaim.Status.values();
        if (status > all.length) {
            return null;
        }
        ClusterClaim claim = status == 0 ? null : new ClusterClaim(id, all[status - 1]);
        return new Content(marker, times, new FolderIdentity(claim, in.get() != 0));
    }

    /** Returns the body of a file that holds an identity, for {@link #identityIn}. */
    static byte[] bytesOf(FolderIdentity identity) {
        return encode(new Content(0, new FileTimes(0, 0), identity));
    }

    static FolderIdentity identityIn(byte[] bytes) {
        return Objects.requireNonNull(decode(bytes)).identity();
    }
}
