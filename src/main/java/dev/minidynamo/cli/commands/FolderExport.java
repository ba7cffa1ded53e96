package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyLine;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.offline.OfflineFolder;
import dev.minidynamo.store.storage.offline.OfflineFolderReader;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * An export that reads data folders instead of a running cluster. It also collects the warnings and
 * notes for the user.
 */
final class FolderExport implements AutoCloseable {

    /**
     * The keys get about half of the heap. The rest is left for values, and for the garbage
     * collector.
     */
    private static final int SHARES_OF_HEAP = 2;

    private static final long MAX_BYTES_BESIDE_KEYS = 32 << 20;

    private static final long MIN_BYTES_FOR_KEYS = 4 << 20;

    /** The maximum number of damaged files that are named. A damaged disk can have thousands. */
    private static final int MAX_DAMAGED_FILES_SHOWN = 10;

    private final List<Path> given;
    private final List<ExportedFolder> folders;
    private final List<Path> leftOut = new ArrayList<>();
    private final OfflineFolderReader reader;
    private final long nowMillis = System.currentTimeMillis();

    /** The number of keys with a value that was found only among the values that were set aside. */
    private long onlySetAside;

    /**
     * The number of keys with a set-aside value that is not exported, because a later delete or a
     * later write of a cart hides it.
     */
    private long hidden;

    /**
     * Opens the folders, and reads their logs once.
     *
     * @param progress gets the number of records read so far
     */
    FolderExport(List<Path> given, byte[] prefix, LongConsumer progress) {
        this.given = given;
        this.folders = ExportedFolder.open(given, leftOut);
        long heap = Runtime.getRuntime().maxMemory();
        long keyBytes =
                Math.max(MIN_BYTES_FOR_KEYS, (heap - MAX_BYTES_BESIDE_KEYS) / SHARES_OF_HEAP);
        this.reader = new OfflineFolderReader(contents(), prefix, keyBytes, progress);
    }

    private List<OfflineFolder> contents() {
        return folders.stream().map(ExportedFolder::contents).toList();
    }

    /** Passes a line for each key that has a value to {@code output}, in key order. */
    void run(Consumer<KeyLine> output) {
        reader.forEach(found -> {
            List<ValueToWrite> values = valuesOf(found.cell());
            count(found, !values.isEmpty());
            if (!values.isEmpty()) {
                output.accept(new KeyLine(KeyLine.Action.PUT, found.key().bytes(), values, ""));
            }
        });
        folders.forEach(folder -> ExportedFolder.requireUnused(folder.path()));
    }

    private List<ValueToWrite> valuesOf(Cell cell) {
        return Siblings.of(cell).shownAt(nowMillis).stream()
                .map(live ->
                        new ValueToWrite(
                                live.value(), live.contentType(), 0, live.expiresAtMillis()))
                .toList();
    }

    private void count(OfflineFolderReader.Found found, boolean exported) {
        Cell setAside = found.setAside();
        if (setAside == null || setAside.isDeadAt(nowMillis)) {
            return;
        }
        boolean hiddenInCart =
                setAside instanceof Siblings cart
                        && !Siblings.of(found.cell()).values().containsAll(cart.aliveAt(nowMillis));
        if (!exported || hiddenInCart) {
            hidden++;
        } else if (found.kept() == null || !CellMerge.includes(found.kept(), setAside)) {
            onlySetAside++;
        }
    }

    /** Returns a sentence for each reason why keys may be missing; empty if there is none. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        for (ExportedFolder folder : folders) {
            folder.contents()
                    .damage()
                    .forEach(what -> gaps.add("in " + folder.path() + ", " + what + "."));
        }
        int more = gaps.size() - MAX_DAMAGED_FILES_SHOWN;
        if (more > 0) {
            gaps.subList(MAX_DAMAGED_FILES_SHOWN, gaps.size()).clear();
            gaps.add("more files with damage: " + more + ".");
        }
        long uncovered = Arrays.stream(copies()).filter(copies -> copies == 0).count();
        if (uncovered > 0) {
            gaps.add(uncovered(uncovered));
        }
        return gaps;
    }

    /** Returns for each partition how many of the folders have a whole copy of it. */
    private int[] copies() {
        int[] copies = new int[Ring.PARTITIONS];
        contents().forEach(folder -> folder.partitions().stream().forEach(at -> copies[at]++));
        return copies;
    }

    private String uncovered(long partitions) {
        StringBuilder text =
                new StringBuilder(
                        "the folders do not cover the ring; %d %% of it is missing."
                                .formatted(Math.ceilDiv(100 * partitions, Ring.PARTITIONS)));
        for (ExportedFolder folder : folders) {
            if (folder.contents().isBehind()) {
                text.append(" The node of " + folder.path() + " is not known to have caught up.");
            }
        }
        Membership ring = newestRing();
        if (ring != null) {
            text.append(" The members of the ring are " + join(ring.config().ids()) + ".");
        }
        return text.toString();
    }

    private @Nullable Membership newestRing() {
        return contents().stream()
                .map(OfflineFolder::ring)
                .filter(Objects::nonNull)
                .max(Membership.BY_AGE)
                .orElse(null);
    }

    /**
     * Returns notes for the user that, unlike {@link #gaps}, do not make the export partial. Call
     * it after the export.
     */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        List<Path> read = folders.stream().map(ExportedFolder::path).toList();
        if (!given.containsAll(read)) {
            notes.add("folders read: " + join(read) + ".");
        }
        if (!leftOut.isEmpty()) {
            notes.add(
                    "folders left out, because they are not a node's own: "
                            + join(leftOut)
                            + ". To read those within them, add a --data-dir for each.");
        }
        Membership ring = newestRing();
        int fewest = Arrays.stream(copies()).min().orElse(0);
        if (ring != null && fewest > 0 && fewest + ring.config().w() <= ring.config().n()) {
            notes.add(
                    "the folders have only %d of the %d copies of some keys, so they lack the writes and deletes that these copies have missed."
                            .formatted(fewest, ring.config().n()));
        }
        if (onlySetAside > 0) {
            notes.add(
                    "keys whose value comes only from set-aside: "
                            + onlySetAside
                            + ". Clients may have deleted them on purpose.");
        }
        if (hidden > 0) {
            notes.add(
                    "keys with a set-aside value that a later delete, or write of a cart, hides: "
                            + hidden
                            + ". To get these values, give only the folders set-aside.");
        }
        return notes;
    }

    private static String join(List<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        reader.close();
    }
}
