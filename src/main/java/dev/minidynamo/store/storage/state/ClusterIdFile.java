package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.state.FolderIdentity.Kind;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The file with the id of the cluster to which a data folder belongs. Backups include it. This
 * class keeps the {@link OriginFile} up to date too, which says how the folder has that id, and
 * gives a copy its own incarnation in the {@link NodeIdentityFile}.
 */
public final class ClusterIdFile {

    /** The name of the file in the data folder of a node. */
    public static final String NAME = "cluster-id";

    private static final int MAGIC = 0x4d444349; // MDCI

    private final NodeEnvironment environment;
    private final OriginFile origin;
    private final StateFileWriter fileWriter;
    private FolderIdentity identity;
    private int incarnation;

    /** What {@code node.json} holds. Used on the background worker only. */
    private NodeIdentityFile nodeOnDisk;

    public ClusterIdFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            String directory,
            FolderIdentity atStart,
            NodeIdentityFile node) {
        this.environment = environment;
        this.origin = new OriginFile(environment.disk(), directory);
        this.identity = atStart;
        this.incarnation = node.incarnation();
        this.nodeOnDisk = node;
        this.fileWriter = new StateFileWriter(environment, reserve, this::write, this::contents);
    }

    private byte[] contents() {
        byte[] folder = OriginFile.bytesOf(identity);
        return ByteBuffer.allocate(Integer.BYTES + folder.length)
                .putInt(incarnation)
                .put(folder)
                .array();
    }

    /** After a crash between the files, a copy is still a copy, and a first id is kept. */
    private void write(byte[] contents) throws IOException {
        NodeIdentityFile node =
                new NodeIdentityFile(
                        nodeOnDisk.cluster(), nodeOnDisk.id(), ByteBuffer.wrap(contents).getInt());
        if (!node.equals(nodeOnDisk)) {
            node.write(origin.disk());
            nodeOnDisk = node;
        }
        FolderIdentity folder =
                OriginFile.identityIn(Arrays.copyOfRange(contents, Integer.BYTES, contents.length));
        origin.write(folder);
        ClusterId id = folder.id();
        if (id != null) {
            file(origin.disk()).write(encode(id));
        }
    }

    /** Returns the claim that is on disk or on its way there; null if the folder has no id. */
    public @Nullable ClusterClaim claim() {
        return identity.claim();
    }

    /** Returns the incarnation that is on disk or on its way there. */
    public int incarnation() {
        return incarnation;
    }

    public Kind kind() {
        return identity.kind();
    }

    public boolean isUncheckedCopy() {
        return identity.isUncheckedCopy();
    }

    public void save(ClusterClaim claim, Runnable durable) {
        ClusterId before = identity.id();
        boolean isAmongCopies =
                isUncheckedCopy() && before != null && before.equals(claim.drawnFrom());
        identity = new FolderIdentity(claim, isAmongCopies ? Kind.COPY_OF_WHOLE_CLUSTER : kind());
        fileWriter.write(durable);
    }

    /** Records that another folder has taken the place of this one in the cluster. */
    public void markReplaced() {
        identity = new FolderIdentity(identity.claim(), Kind.COPY);
        fileWriter.write(() -> {});
    }

    /**
     * Records that the node has caught up, if its folder was a copy. The copy takes a new
     * incarnation, by which the peers tell it from the folder that it has replaced.
     */
    public void markChecked() {
        if (isUncheckedCopy()) {
            identity = new FolderIdentity(identity.claim(), Kind.ORIGINAL);
            incarnation = (int) environment.random().nextLong();
            fileWriter.write(() -> {});
        }
    }

    /**
     * Renews the marker at a clean stop, so that files of this run are recognised if they are
     * written back later. Tries only once, because the earlier marker stays valid.
     */
    public void renewMarker(Runnable done) {
        byte[] contents = contents();
        environment
                .backgroundWorker()
                .submit(
                        () -> {
                            write(contents);
                            return true;
                        },
                        _ -> done.run(),
                        _ -> done.run());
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
