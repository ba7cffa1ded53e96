package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.OfflineFolder;
import dev.minidynamo.store.storage.OfflineFolderReader;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What {@code export --data-dir} finds in simulated folders. */
public final class FolderContents {

    /** So little that most plans need several passes. */
    private static final long MAX_KEY_BYTES = 4 << 10;

    private FolderContents() {}

    /** Returns a copy that can be read without counting as operations of the node. */
    public static SimDisk copyOf(SimDisk disk) {
        return SimDisk.copyOf(disk, new SimRandom(0));
    }

    /** Returns the merged cell of each key. */
    public static Map<Key, Cell> of(List<SimDisk> disks) {
        List<OfflineFolder> folders = new ArrayList<>();
        for (SimDisk disk : disks) {
            try {
                folders.add(OfflineFolder.open(copyOf(disk)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        Map<Key, Cell> cells = new TreeMap<>();
        try (OfflineFolderReader reader =
                new OfflineFolderReader(folders, new byte[0], MAX_KEY_BYTES, _ -> {})) {
            reader.forEach(found -> cells.put(found.key(), found.cell()));
        }
        return cells;
    }
}
