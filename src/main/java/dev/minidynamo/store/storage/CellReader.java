package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.KeyIndex.Place;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads the records that an index points at, checks them, and reports those that are damaged. */
final class CellReader {

    private final SegmentedLog log;
    private final KeyIndex index;
    private final CellRecord.Format format;
    private final DiskWorker worker;
    private Consumer<IndexEntry> damageListener = entry -> {};

    CellReader(SegmentedLog log, KeyIndex index, CellRecord.Format format, DiskWorker worker) {
        this.log = log;
        this.index = index;
        this.format = format;
        this.worker = worker;
    }

    void onDamage(Consumer<IndexEntry> listener) {
        damageListener = listener;
    }

    void reportDamage(Slot slot) {
        damageListener.accept(index.entry(slot));
    }

    /** Reads the cell of an entry; reports the damage and returns null if it is damaged. */
    @Nullable KeyCell readOrReportDamage(Slot slot) {
        KeyCell stored = decode(slot.hash(), log.read(slot.position(), slot.frameBytes()));
        if (stored == null) {
            reportDamage(slot);
        }
        return stored;
    }

    private @Nullable KeyCell decode(long hash, @Nullable ByteBuffer payload) {
        List<CellRecord> records = payload == null ? List.of() : format.readKnown(payload);
        if (records.isEmpty() || records.getFirst().hash() != hash) {
            return null;
        }
        return new KeyCell(records.getFirst().key(), records.getFirst().cell());
    }

    /**
     * Reads cells on a worker. Leaves out cells that are missing or damaged, and those that a write
     * has replaced, or a compaction has moved, during the read.
     */
    void read(List<Key> keys, Consumer<List<KeyCell>> done) {
        List<Place> places =
                keys.stream().map(index::find).filter(Objects::nonNull).map(Place::of).toList();
        readRecords(
                places,
                payloads -> {
                    List<KeyCell> cells = new ArrayList<>();
                    for (int i = 0; i < places.size(); i++) {
                        Slot slot = index.find(places.get(i));
                        KeyCell cell = slot == null ? null : decode(slot.hash(), payloads.get(i));
                        if (cell != null) {
                            cells.add(cell);
                        } else if (slot != null) {
                            reportDamage(slot);
                        }
                    }
                    done.accept(cells);
                });
    }

    /**
     * Reads cells on a worker, as they are at the time of this call. Leaves out cells that are
     * missing or damaged. Does not report damage, so that it starts no repair.
     */
    void peek(List<Key> keys, Consumer<Map<Key, Cell>> done) {
        List<Slot> slots =
                keys.stream().map(index::find).filter(s -> s != null && !s.damaged()).toList();
        List<Long> hashes = slots.stream().map(Slot::hash).toList();
        List<Supplier<@Nullable ByteBuffer>> records =
                slots.stream().map(at -> log.deferredRead(at.position(), at.frameBytes())).toList();
        worker.submit(
                () -> {
                    Map<Key, Cell> cells = new HashMap<>();
                    for (int i = 0; i < records.size(); i++) {
                        KeyCell stored = decode(hashes.get(i), records.get(i).get());
                        if (stored != null) {
                            cells.put(stored.key(), stored.cell());
                        }
                    }
                    return cells;
                },
                done,
                impossible -> done.accept(Map.of()));
    }

    /** Reads records on a worker. The result contains null for each record that cannot be read. */
    void readRecords(List<Place> places, Consumer<List<@Nullable ByteBuffer>> done) {
        readRecords(places, payloads -> payloads, done);
    }

    /** Reads records on a worker and drops them, so that the operating system has them cached. */
    void cacheRecords(List<Place> places, Runnable done) {
        readRecords(places, _ -> List.of(), _ -> done.run());
    }

    private void readRecords(
            List<Place> places,
            UnaryOperator<List<@Nullable ByteBuffer>> keep,
            Consumer<List<@Nullable ByteBuffer>> done) {
        List<Supplier<@Nullable ByteBuffer>> records =
                places.stream()
                        .map(place -> log.deferredRead(place.position(), place.frameBytes()))
                        .toList();
        worker.submit(
                () -> keep.apply(records.stream().map(Supplier::get).toList()),
                payloads -> {
                    if (!log.isClosed()) {
                        done.accept(payloads);
                    }
                },
                impossible -> {});
    }
}
