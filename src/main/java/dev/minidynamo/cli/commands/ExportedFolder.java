package dev.minidynamo.cli.commands;

import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.server.runtime.DataDirectoryInUseException;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.store.storage.offline.OfflineFolder;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A folder that {@code export --data-dir} reads, under the path that the user knows. */
record ExportedFolder(Path path, OfflineFolder contents) {

    /**
     * Opens the given folders, each of them once. A folder that contains the folders of nodes, such
     * as {@code data}, stands for all of these. Throws a {@link CommandException} if a folder is
     * missing, in use, of another kind, or of another cluster than the others.
     *
     * @param leftOut receives the subfolders of the given folders that are not read
     */
    static List<ExportedFolder> open(List<Path> given, List<Path> leftOut) {
        Map<String, Path> byCluster = new LinkedHashMap<>();
        Map<String, Path> byFamily = new LinkedHashMap<>();
        Map<Path, ExportedFolder> byRealPath = new LinkedHashMap<>();
        for (Path one : given) {
            try {
                for (Path path : find(one, leftOut)) {
                    requireUnused(path);
                    OfflineFolder contents = OfflineFolder.open(new ReadOnlyFileDisk(path));
                    byRealPath.putIfAbsent(path.toRealPath(), new ExportedFolder(path, contents));
                    String cluster = contents.cluster();
                    if (cluster != null) {
                        byCluster.putIfAbsent(cluster, path);
                    }
                    ClusterId clusterId = contents.clusterId();
                    if (clusterId != null) {
                        // A cluster that was moved has a new branch, and its older backups belong
                        // to it.
                        byFamily.putIfAbsent(HexFormat.of().toHexDigits(clusterId.family()), path);
                    }
                }
            } catch (IOException e) {
                throw unreadable(one, e);
            }
        }
        requireOneCluster(byCluster, "the cluster \"%s\"");
        requireOneCluster(byFamily, "the cluster whose id begins with %s");
        leftOut.removeIf(other ->
                byRealPath.values().stream()
                        .anyMatch(read ->
                                read.path
                                        .toAbsolutePath()
                                        .normalize()
                                        .startsWith(other.toAbsolutePath().normalize())));
        return List.copyOf(byRealPath.values());
    }

    private static void requireOneCluster(Map<?, Path> byCluster, String description) {
        if (byCluster.size() > 1) {
            List<String> each = new ArrayList<>();
            byCluster.forEach(
                    (cluster, path) -> each.add(path + " is of " + description.formatted(cluster)));
            throw new CommandException(
                    "the folders do not belong together: "
                            + String.join(", and ", each)
                            + ". Export the folders of each cluster by themselves.");
        }
    }

    private static List<Path> find(Path given, List<Path> leftOut) throws IOException {
        if (!Files.isDirectory(given.toRealPath())) {
            throw new FileAlreadyExistsException(given.toString());
        }
        ReadOnlyFileDisk disk = new ReadOnlyFileDisk(given);
        if (OfflineFolder.isOfANode(disk) || OfflineFolder.isSetAside(disk)) {
            for (String name : disk.list("")) {
                if (Files.exists(given.resolve(name).resolve("node.json"))) {
                    leftOut.add(given.resolve(name));
                }
            }
            return List.of(given);
        }
        List<Path> inside = new ArrayList<>();
        for (String name : disk.list("")) {
            Path path = given.resolve(name);
            // Only root may read the folder lost+found of a volume.
            if (!name.equals("lost+found") && Files.isDirectory(path)) {
                (OfflineFolder.isOfANode(new ReadOnlyFileDisk(path)) ? inside : leftOut).add(path);
            }
        }
        if (inside.isEmpty()) {
            throw new CommandException(
                    "%s has no data of a node. Give a node's data folder or its backup, which contains the folder kv; a folder of such folders; or a folder %s with values."
                            .formatted(given, SetAsideFolder.NAME));
        }
        return List.copyOf(inside);
    }

    /** Throws a {@link CommandException} if a node runs with a folder. */
    static void requireUnused(Path path) {
        try {
            new ReadOnlyFileDisk(path).requireUnused();
        } catch (DataDirectoryInUseException inUse) {
            throw new CommandException(
                    AbstractClientCommand.FAILED, InUseCheck.aboutExported(path));
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static CommandException unreadable(Path path, IOException cause) {
        return new CommandException(
                path + " cannot be read: " + CommandException.cause(cause) + ".");
    }
}
