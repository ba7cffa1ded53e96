package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.ConditionSupport;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.TreeSet;

/**
 * The members that have said that they support conditional writes, and the file that lists them.
 *
 * <p>A member that is down must not block conditional writes. So a node remembers the members
 * across its restarts, and a node with a new folder learns them from any peer that knows them all.
 */
public final class ConditionSupporters {

    private static final int MAGIC = 0x4d444353; // MDCS

    private final NodeId self;
    private final StateFileWriter fileWriter;
    private final Set<NodeId> supporters;

    /** The peers whose last message came from an older release. This outweighs other reports. */
    private final Set<NodeId> older = new TreeSet<>();

    public ConditionSupporters(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            NodeId self,
            String directory,
            List<NodeId> atStart) {
        this.self = self;
        this.supporters = new TreeSet<>(atStart);
        this.fileWriter =
                new StateFileWriter(
                        environment,
                        reserve,
                        file(environment.disk(), directory)::write,
                        this::encode);
    }

    public boolean includes(NodeId member) {
        return member.equals(self) || supporters.contains(member);
    }

    /** Returns what this node tells the other members. */
    public ConditionSupport report(List<NodeId> members) {
        for (NodeId member : members) {
            if (!includes(member)) {
                return ConditionSupport.SENDER;
            }
        }
        return ConditionSupport.ALL_MEMBERS;
    }

    /** Whether the last message of a node came from a release without conditional writes. */
    public boolean isOlder(NodeId node) {
        return older.contains(node);
    }

    /** Records what any node says about itself, even one that has yet to join. */
    public void observeSender(NodeId node, ConditionSupport report) {
        if (report == ConditionSupport.NONE) {
            older.add(node);
        } else {
            older.remove(node);
        }
    }

    /** Records the report in a message of a peer that has the same members as this node. */
    public void observe(NodeId peer, ConditionSupport report, List<NodeId> members) {
        observeSender(peer, report);
        boolean changed = false;
        if (report == ConditionSupport.NONE) {
            changed = supporters.remove(peer);
        } else {
            for (NodeId member : report == ConditionSupport.SENDER ? List.of(peer) : members) {
                if (!includes(member) && !older.contains(member)) {
                    changed |= supporters.add(member);
                }
            }
        }
        if (changed) {
            supporters.retainAll(members);
            fileWriter.write(() -> {});
        }
    }

    // ---- the file

    public static ChecksummedFile file(Disk disk, String directory) {
        return new ChecksummedFile(disk, directory, "conditions", MAGIC);
    }

    private byte[] encode() {
        return String.join(" ", supporters.stream().map(NodeId::value).toList())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the members in the body of the file, or null if it has another form. */
    public static @Nullable List<NodeId> decode(byte[] body) {
        String names = new String(body, StandardCharsets.UTF_8);
        try {
            // String.split would add regular expressions to the download of the lessons.
            StringTokenizer words = new StringTokenizer(names, " ");
            List<NodeId> nodes = new ArrayList<>();
            while (words.hasMoreTokens()) {
                nodes.add(new NodeId(words.nextToken()));
            }
            return nodes;
        } catch (IllegalArgumentException notANodeId) {
            return null;
        }
    }
}
