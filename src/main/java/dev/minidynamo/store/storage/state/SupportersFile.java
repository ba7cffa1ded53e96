package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/** The file that lists the members which have said that they support conditional writes. */
public final class SupportersFile {

    private static final int MAGIC = 0x4d444353; // MDCS

    private final StateFileWriter fileWriter;
    private List<NodeId> supporters;

    public SupportersFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            String directory,
            List<NodeId> atStart) {
        this.supporters = atStart;
        this.fileWriter =
                new StateFileWriter(
                        environment,
                        reserve,
                        file(environment.disk(), directory)::write,
                        this::encode);
    }

    public List<NodeId> saved() {
        return supporters;
    }

    public void save(List<NodeId> members) {
        supporters = members;
        fileWriter.write(() -> {});
    }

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
