package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import java.util.List;

/** The file that keeps the {@link MemberIncarnations} across restarts. Backups need not have it. */
public final class IncarnationsFile {

    private static final int MAGIC = 0x4d44494e; // MDIN

    private final MemberIncarnations incarnations;
    private final StateFileWriter writer;

    public IncarnationsFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            String directory,
            MemberIncarnations atStart) {
        this.incarnations = atStart;
        this.writer =
                new StateFileWriter(
                        environment,
                        reserve,
                        file(environment.disk(), directory)::write,
                        atStart::encode);
    }

    public static ChecksummedFile file(Disk disk, String directory) {
        return new ChecksummedFile(disk, directory, "incarnations", MAGIC);
    }

    public boolean isReplaced(NodeId member, int incarnation) {
        return incarnations.isReplaced(member, incarnation);
    }

    /**
     * Records that a member answers reads in an incarnation; returns whether this is news.
     *
     * @param members the members of the ring; the file forgets all other nodes
     */
    public boolean record(NodeId member, int incarnation, List<NodeId> members) {
        if (!incarnations.add(member, incarnation)) {
            return false;
        }
        incarnations.retainMembers(members);
        writer.write(() -> {});
        return true;
    }

    public boolean isSaved() {
        return writer.isSaved();
    }
}
