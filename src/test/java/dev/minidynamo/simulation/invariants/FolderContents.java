package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.storage.offline.OfflineFolder;
import dev.minidynamo.store.storage.offline.OfflineFolderReader;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads simulated folders in the same way as {@code export --data-dir}. */
public final class FolderContents {

    /**
     * The memory for keys in one pass of the export. It is small, so that the export needs several
     * passes in most plans.
     */
    private static final long MAX_KEY_BYTES = 4 << 10;

    private FolderContents() {}

    /**
     * Returns a copy of a disk. Reading the copy does not count among the node's disk operations.
     */
    public static SimDisk copyOf(SimDisk disk) {
        return SimDisk.copyOf(disk, new SimRandom(0));
    }

    /** Returns the merged cell of each key. */
    public static Map<Key, Cell> of(List<SimDisk> disks) {
        return of(disks, MAX_KEY_BYTES);
    }

    static Map<Key, Cell> of(List<SimDisk> disks, long maxKeyBytes) {
        Map<Key, Cell> cells = new TreeMap<>();
        read(disks, maxKeyBytes, found -> cells.put(found.key(), found.cell()));
        return cells;
    }

    /**
     * Returns all values of each cart that are stored or set aside in any folder. The copies are
     * not merged, because a merge would hide some values: a pruned version vector covers even the
     * writes that its cluster had lost.
     */
    public static Map<Key, List<Cell.Live>> unmerged(List<SimDisk> disks) {
        Map<Key, List<Cell.Live>> values = new TreeMap<>();
        for (SimDisk disk : disks) {
            read(
                    List.of(disk),
                    MAX_KEY_BYTES,
                    found ->
                            Stream.of(found.kept(), found.setAside())
                                    .filter(Objects::nonNull)
                                    .forEach(cell ->
                                            values.computeIfAbsent(
                                                            found.key(), _ -> new ArrayList<>())
                                                    .addAll(Siblings.of(cell).values())));
        }
        return values;
    }

    private static void read(
            List<SimDisk> disks, long maxKeyBytes, Consumer<OfflineFolderReader.Found> output) {
        List<OfflineFolder> folders = new ArrayList<>();
        for (SimDisk disk : disks) {
            try {
                folders.add(OfflineFolder.open(copyOf(disk)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        try (OfflineFolderReader reader =
                new OfflineFolderReader(folders, new byte[0], maxKeyBytes, _ -> {})) {
            reader.forEach(output);
        }
    }
}
