package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The file with the id of the cluster to which a data folder belongs. Backups include it. This
 * class keeps the {@link OriginFile} up to date too, which says how the folder has that id.
 */
public final class ClusterIdFile {

    /** The name of the file in the data folder of a node. */
    public static final String NAME = "cluster-id";

    private static final int MAGIC = 0x4d444349; // MDCI

    private final StateFileWriter fileWriter;
    private FolderIdentity identity;

    public ClusterIdFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            String directory,
            FolderIdentity atStart) {
        this.identity = atStart;
        OriginFile origin = new OriginFile(environment.disk(), directory);
        this.fileWriter =
                new StateFileWriter(
                        environment,
                        reserve,
                        bytes -> write(origin, OriginFile.identityIn(bytes)),
                        () -> OriginFile.bytesOf(identity));
    }

    /** After a crash between the two files, a copy is still a copy, and a first id is kept. */
    private static void write(OriginFile origin, FolderIdentity identity) throws IOException {
        origin.write(identity);
        ClusterId id = identity.id();
        if (id != null) {
            file(origin.disk()).write(encode(id));
        }
    }

    /** Returns the claim that is on disk or on its way there; null if the folder has no id. */
    public @Nullable ClusterClaim claim() {
        return identity.claim();
    }

    /** See {@link FolderIdentity#isUncheckedCopy}. */
    public boolean isUncheckedCopy() {
        return identity.isUncheckedCopy();
    }

    public void save(ClusterClaim claim, Runnable durable) {
        identity = new FolderIdentity(claim, identity.isUncheckedCopy());
        fileWriter.write(durable);
    }

    /** Records that the node has caught up, if its folder was a copy. */
    public void markChecked() {
        if (identity.isUncheckedCopy()) {
            identity = new FolderIdentity(identity.claim(), false);
            fileWriter.write(() -> {});
        }
    }

    public boolean isSaved() {
        return fileWriter.isSaved();
    }

    public static ChecksummedFile file(Disk disk) {
        return new ChecksummedFile(disk, "", NAME, MAGIC);
    }

    public static byte[] encode(ClusterId id) {
        return ByteBuffer.allocate(Long.BYTES).putLong(id.value()).array();
    }

    /** Returns the id in the body of the file, or null if the body has another form. */
    public static @Nullable ClusterId decode(byte[] body) {
        return body.length == Long.BYTES ? new ClusterId(ByteBuffer.wrap(body).getLong()) : null;
    }
}
