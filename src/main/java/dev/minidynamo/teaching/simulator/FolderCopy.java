package dev.minidynamo.teaching.simulator;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Files that an operator has copied from the data folder of a node, by their paths.
 *
 * @param isSnapshot whether the files keep their times, as in a snapshot of the whole disk
 */
public record FolderCopy(Map<String, byte[]> files, boolean isSnapshot) {

    /** The files of a backup besides the segments of the log; see {@code docs/emergencies.md}. */
    private static final List<String> BACKED_UP =
            List.of("clock", "cluster-id", "ring", "earlier", "kv/manifest", "kv/complete");

    /** The file that {@code copy-folder.sh} adds to a backup. */
    static final String BACKUP_FILE = "kv/is-backup";

    /** Takes a snapshot of the disk, which a node cannot tell from its folder after a crash. */
    public static FolderCopy snapshot(SimNode node) {
        return new FolderCopy(filesOf(node), true);
    }

    /** Copies all files, as {@code cp -r} or a move to another file system does. */
    public static FolderCopy plain(SimNode node) {
        return new FolderCopy(filesOf(node), false);
    }

    private static Map<String, byte[]> filesOf(SimNode node) {
        Map<String, byte[]> files = new TreeMap<>();
        node.disk().paths().forEach(path -> files.put(path, node.disk().file(path).bytes()));
        return files;
    }

    /** Makes a backup as {@code copy-folder.sh} does. */
    public static FolderCopy byTheManual(SimNode node) {
        FolderCopy copy = plain(node);
        node.disk().paths().stream().filter(path -> !isBackedUp(path)).forEach(copy.files::remove);
        copy.files.put(BACKUP_FILE, new byte[0]);
        return copy;
    }

    static boolean isBackedUp(String path) {
        return BACKED_UP.contains(path) || (path.startsWith("kv/") && path.endsWith(".seg"));
    }

    /** Replaces the data folder of a node with these files. The node must not be running. */
    public void replace(SimNode node) {
        node.disk().lose();
        copyOver(node);
    }

    /** Overwrites files of the same names and leaves the others, as {@code cp -r} does. */
    public void copyOver(SimNode node) {
        files.forEach((path, bytes) -> {
            SimFile file = SimFile.of(bytes.clone());
            file.isCopy = !isSnapshot;
            node.disk().directory.copyIn(path, file);
        });
    }
}
