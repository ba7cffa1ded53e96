package dev.minidynamo.app.members;

import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.server.runtime.DataDirectoryInUseException;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.offline.OfflineFolder;
import dev.minidynamo.store.storage.offline.OfflineFolderReader;
import dev.minidynamo.store.storage.state.RingFile;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data folders of a cluster that runs entirely on this machine, one for each node. */
public record NodeDataFolders(Path root) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDataFolders.class);

    /**
     * The folder to which the data folder of a removed node is moved when its name is used again.
     */
    private static final String FORMER = "former-nodes";

    /**
     * The memory limit for checking that a folder has no keys. A folder that exceeds it is kept.
     */
    private static final long MAX_KEY_BYTES = 16 << 20;

    public Path of(NodeId node) {
        return root.resolve(node.value());
    }

    /** Fails if a node already runs with one of the folders. */
    public void requireUnused() {
        InUseCheck.requireUnused(root, all());
    }

    /**
     * Fails if {@link #root} is the data folder of a single node. A new, empty cluster would start
     * inside it.
     */
    public void requireNoSingleNode() {
        if (isOfANode(root) && foldersWithData().isEmpty()) {
            throw new CommandException(
                    "data-dir is \"%s\", which is the data folder of a single node. For a whole cluster, name the folder above it. To start only this node, add --id."
                            .formatted(root));
        }
    }

    /**
     * Fails if a node is about to start empty in {@link #root}, beside the data folders of nodes.
     * For a whole cluster, {@code --data-dir} names this folder, so the mistake is easy to make.
     */
    public void requireNoneBeside(NodeId node) {
        List<Path> inside = isOfANode(root) ? List.of() : foldersWithData();
        if (inside.isEmpty()) {
            return;
        }
        String ownFolder =
                inside.contains(of(node))
                        ? "Start %s with --data-dir=%s."
                        : "Give %s a folder of its own, such as --data-dir=%s.";
        String misplacedBackup =
                inside.size() == 1
                        ? " If you meant to restore %s from %s, move the files of that subfolder up instead."
                                .formatted(node, inside.getFirst())
                        : "";
        throw new CommandException(
                "data-dir is \"%s\", but the data of nodes is in its subfolders: %s. "
                                .formatted(root, inside)
                        + ownFolder.formatted(node, of(node))
                        + misplacedBackup);
    }

    private List<Path> foldersWithData() {
        return all().stream().filter(NodeDataFolders::isOfANode).sorted().toList();
    }

    /**
     * Whether a node has stored its log in a folder. Returns false if the folder cannot be read.
     */
    public static boolean isOfANode(Path folder) {
        try {
            return Files.isDirectory(folder)
                    && OfflineFolder.isOfANode(new ReadOnlyFileDisk(folder));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns the nodes that have a folder here. */
    public Set<NodeId> nodes() {
        return all().stream()
                .map(folder -> String.valueOf(folder.getFileName()))
                .filter(NodeId::isWellFormed)
                .map(NodeId::new)
                .collect(Collectors.toSet());
    }

    /** Returns the folders in {@link #root}, which may not exist. */
    private List<Path> all() {
        if (!Files.isDirectory(root) || !Files.isReadable(root)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(root)) {
            return folders.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the newest ring that a node of this cluster has saved, or null if there is none. A
     * node that has left may have saved the same ring, but with addresses that are outdated by now,
     * so the folder of a member takes precedence.
     */
    public @Nullable Membership newestRing(String cluster) {
        record Saved(Membership ring, boolean byMember) {}
        List<Saved> rings = new ArrayList<>();
        for (NodeId node : nodes()) {
            Membership ring = ring(of(node));
            if (ring != null && ring.config().cluster().equals(cluster)) {
                rings.add(new Saved(ring, ring.contains(node)));
            }
        }
        return rings.stream()
                .max(
                        Comparator.comparingLong((Saved saved) -> saved.ring.epoch())
                                .thenComparing(Saved::byMember))
                .map(Saved::ring)
                .orElse(null);
    }

    /** Returns the ring that a node saved last, or null if it has saved none. */
    public static @Nullable Membership ring(Path folder) {
        return new RingFile(new ReadOnlyFileDisk(folder)).read();
    }

    /**
     * Writes the addresses of the members to the ring files of the nodes, before the nodes start.
     * If a member is not in nodes.json, the other nodes know its address only from their ring
     * files.
     */
    public void update(ClusterConfig members) {
        for (NodeId node : members.ids()) {
            Membership saved = ring(of(node));
            // Only a saved ring with the same members is updated. Any other node gets the newest
            // ring from its peers.
            if (saved != null
                    && Set.copyOf(saved.config().ids()).equals(Set.copyOf(members.ids()))
                    && !saved.updatedBy(members).equals(saved)) {
                write(node, saved.updatedBy(members));
            }
        }
    }

    private void write(NodeId node, Membership ring) {
        try (FileDisk disk = FileDisk.open(of(node))) {
            new RingFile(disk).write(ring);
        } catch (DataDirectoryInUseException e) {
            throw new CommandException(InUseCheck.unknownUser(of(node)));
        } catch (IOException e) {
            throw new CommandException(
                    "%s cannot be written: %s."
                            .formatted(of(node).resolve(RingFile.NAME), CommandException.cause(e)));
        }
    }

    /**
     * Whether a new node can use this name: no folder has the name, or its node has left the ring.
     */
    public boolean isFree(NodeId node) {
        return !Files.exists(of(node)) || hasLeft(node);
    }

    /**
     * Whether the node has left the ring. As its last step, a leaving node saves a ring without
     * itself.
     */
    private boolean hasLeft(NodeId node) {
        Membership last = ring(of(node));
        return last != null && !last.contains(node);
    }

    /** Whether the other members have removed the node while it was down, and it is still down. */
    private boolean wasRemoved(NodeId node) throws IOException {
        Membership last = ring(of(node));
        Membership newest = last == null ? null : newestRing(last.config().cluster());
        return newest != null && !newest.contains(node) && !FileDisk.isLocked(of(node));
    }

    /**
     * Frees the name of a node that is no member any more. Its folder is deleted if it has no keys,
     * and otherwise moved to {@link #FORMER}: a node that was removed as dead has handed nothing
     * over, and no node hands over what it has set aside.
     */
    public void clear(NodeId node) throws IOException {
        if (!hasLeft(node) && !wasRemoved(node)) {
            return;
        }
        if (hasNoKeys(of(node))) {
            FileSystemUtils.deleteRecursively(of(node));
        } else {
            Path former = Files.createDirectories(root.resolve(FORMER));
            Path kept =
                    Files.move(of(node), former.resolve(node + "-" + System.currentTimeMillis()));
            LOG.warn("The folder of the former {} may have keys, so it is now {}.", node, kept);
        }
    }

    private static boolean hasNoKeys(Path path) throws IOException {
        OfflineFolder folder = OfflineFolder.open(new ReadOnlyFileDisk(path));
        try (OfflineFolderReader reader =
                new OfflineFolderReader(List.of(folder), new byte[0], MAX_KEY_BYTES, _ -> {})) {
            return reader.isKnownToBeEmpty() && folder.damage().isEmpty();
        }
    }
}
