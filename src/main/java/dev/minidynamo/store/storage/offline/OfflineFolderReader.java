package dev.minidynamo.store.storage.offline;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.offline.OfflineKeyRange.Copy;
import dev.minidynamo.store.storage.offline.OfflineKeyRange.Source;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogOpenRequest;
import dev.minidynamo.store.storage.wal.ReadOnlySegment;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads the clients' keys of {@link OfflineFolder}s in key order. It merges all copies, hints and
 * values that were set aside by {@link CellMerge}, as replicas do. Damage is skipped, and reported
 * to the folder.
 *
 * <p>A log is not in key order, and the folders of a cluster can have more keys than one node. So
 * each pass reads all logs for one {@link OfflineKeyRange}. Less memory only means more passes.
 *
 * <p>It reads the logs itself, because opening a store would repair the folder, and running a
 * second cluster on the folder would give it another history.
 */
public final class OfflineFolderReader implements AutoCloseable {

    /** Far below the usual limit of a process. */
    private static final int MAX_OPEN_FILES = 200;

    private final List<Source> sources = new ArrayList<>();
    private final byte[] prefix;
    private final long maxBytes;
    private final LongConsumer progress;

    /** The open files; the one that was used last is at the end. */
    private final Map<ReadOnlySegment, DiskFile> files = new LinkedHashMap<>();

    private OfflineKeyRange range;
    private long records;

    /**
     * What the folders have of a key.
     *
     * @param cell the merge of everything
     * @param kept the merge of the copies and hints; null if there are none
     * @param setAside the merge of what was set aside; null if there is nothing. A cell that is
     *     also kept may be left out.
     */
    public record Found(Key key, Cell cell, @Nullable Cell kept, @Nullable Cell setAside) {}

    /**
     * Makes the first pass, so that the folders know their damage afterwards.
     *
     * @param maxBytes the memory for keys
     * @param progress gets the number of records that all passes have read so far
     */
    public OfflineFolderReader(
            List<OfflineFolder> folders, byte[] prefix, long maxBytes, LongConsumer progress) {
        this.prefix = prefix;
        this.maxBytes = maxBytes;
        this.progress = progress;
        for (OfflineFolder folder : folders) {
            for (OfflineLog log : folder.logs()) {
                log.segments().forEach(segment -> sources.add(new Source(folder, log, segment)));
            }
        }
        this.range = new OfflineKeyRange(prefix, null, maxBytes);
        sources.forEach(this::scan);
    }

    /**
     * Whether the first pass has shown that there is no key with the prefix, not even a deleted
     * one.
     */
    public boolean isKnownToBeEmpty() {
        return range.copies().isEmpty() && range.firstLeftOut() == null;
    }

    /** Passes each key with the prefix to {@code output}, even a deleted one. Call it only once. */
    public void forEach(Consumer<Found> output) {
        range.copies().forEach((key, copies) -> merge(key, copies, output));
        while (range.firstLeftOut() != null) {
            range = new OfflineKeyRange(prefix, range.firstLeftOut(), maxBytes);
            sources.forEach(this::scan);
            range.copies().forEach((key, copies) -> merge(key, copies, output));
        }
    }

    private void scan(Source source) {
        LogOpenRequest.Replay replay =
                (position, frameBytes, payload) -> {
                    List<CellRecord> known = source.log().format().readKnown(payload);
                    known.forEach(record -> range.add(source, record, position, frameBytes));
                    if (known.isEmpty()) {
                        report(source, "has records of an unknown format");
                    }
                    records++;
                };
        try {
            if (!source.segment().scan(fileOf(source), replay)) {
                report(source, "is damaged");
            }
        } catch (IOException unreadable) {
            report(source, "cannot be read (" + unreadable.getMessage() + ")");
        }
        progress.accept(records);
    }

    private void merge(Key key, Copy copies, Consumer<Found> output) {
        Cell kept = null;
        Cell setAside = null;
        for (Copy copy = copies; copy != null; copy = copy.next()) {
            if (copy.source().log().setAside()) {
                setAside = join(setAside, read(copy));
            } else {
                kept = join(kept, read(copy));
            }
        }
        Cell all = join(kept, setAside);
        if (all != null) {
            output.accept(new Found(key, all, kept, setAside));
        }
    }

    private static @Nullable Cell join(@Nullable Cell a, @Nullable Cell b) {
        if (a == null || b == null) {
            return a == null ? b : a;
        }
        return CellMerge.join(a, b);
    }

    private @Nullable Cell read(Copy copy) {
        Source source = copy.source();
        try {
            ByteBuffer payload =
                    source.segment().read(fileOf(source), copy.position(), copy.frameBytes());
            List<CellRecord> known =
                    payload == null ? List.of() : source.log().format().readKnown(payload);
            if (!known.isEmpty()) {
                return known.getFirst().cell();
            }
            report(source, "is damaged");
        } catch (IOException unreadable) {
            report(source, "cannot be read (" + unreadable.getMessage() + ")");
        }
        return null;
    }

    private static void report(Source source, String what) {
        source.folder().reportDamage(source.segment().path() + " " + what);
    }

    private DiskFile fileOf(Source source) throws IOException {
        DiskFile file = files.remove(source.segment());
        if (file == null) {
            if (files.size() == MAX_OPEN_FILES) {
                closeOldest();
            }
            file = source.folder().disk().open(source.segment().path());
        }
        files.put(source.segment(), file);
        return file;
    }

    private void closeOldest() {
        Map.Entry<ReadOnlySegment, DiskFile> oldest = files.entrySet().iterator().next();
        try (DiskFile _ = oldest.getValue()) {
            files.remove(oldest.getKey());
        } catch (IOException ignored) {
            // Nothing was written, so nothing is lost.
        }
    }

    @Override
    public void close() {
        while (!files.isEmpty()) {
            closeOldest();
        }
    }
}
