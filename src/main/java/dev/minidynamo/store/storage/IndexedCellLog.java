package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.IndexBucket.Slot;
import dev.minidynamo.store.storage.KeyIndex.Place;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.LogOpenRequest;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.store.storage.wal.LogSpaceMap;
import dev.minidynamo.store.storage.wal.LogSpaceMapBuilder;
import dev.minidynamo.store.storage.wal.LogStatus;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A log on disk with the newest cell of each key, and an index in memory with the position of each
 * cell in the log (Sheehy and Smith, "Bitcask", 2010).
 *
 * <p>A node has one such log for its own data, and one for each peer with the writes that this peer
 * missed (hints). After it was opened, it is used only on the event loop.
 */
public final class IndexedCellLog {

    /** With more keys, {@link #layout} estimates where the live records lie. */
    private static final int MAX_LOCATED_RECORDS = 512;

    final Ports ports;
    final SegmentedLog log;
    final KeyIndex index;
    final CellRecord.Form form;
    final CellWriter cellWriter = new CellWriter(this);
    final Compactor compactor = new Compactor(this);
    private Consumer<IndexEntry> damaged = entry -> {};
    boolean closed;

    /** The point up to which a snapshot of the index covers the log. */
    LogPosition snapshotMark = LogPosition.START;

    /** The number of intact records whose format this program does not know. */
    long unknownRecords;

    /**
     * The services that a log needs. Only {@code writer} writes the log. {@code reader} reads
     * records that the event loop should not read itself, for example those that compaction copies.
     */
    public record Ports(
            NodeEnvironment node,
            DiskWorker writer,
            DiskWorker reader,
            IndexMemoryBudget memory,
            DiskSpaceReserve space) {}

    /**
     * Opens the log of a directory, which is created if it does not exist. Runs on the log's
     * writer, before {@link #start}.
     */
    public static IndexedCellLog read(Ports ports, LogOptions options, CellRecord.Form form)
            throws IOException {
        IndexedCellLog cells =
                new IndexedCellLog(ports, options, form, new KeyIndex(), LogOpenRequest.ALL);
        cells.log.acknowledgeDamage();
        return cells;
    }

    /**
     * Opens a log and replays it on top of an index from a snapshot. The caller must record the
     * damage, and then call {@link SegmentedLog#acknowledgeDamage}.
     */
    IndexedCellLog(
            Ports ports,
            LogOptions options,
            CellRecord.Form form,
            KeyIndex index,
            LogOpenRequest request)
            throws IOException {
        this.ports = ports;
        this.form = form;
        this.index = index;
        this.log =
                new SegmentedLog(
                        new SegmentedLog.Ports(ports.node, ports.writer, ports.space),
                        options,
                        request,
                        this::replay);
    }

    private void replay(long position, int frameBytes, ByteBuffer payload) {
        List<CellRecord> records = form.readKnown(payload);
        records.forEach(record -> index.replay(record, position, frameBytes));
        unknownRecords += records.isEmpty() ? 1 : 0;
    }

    /**
     * Starts to accept cells; {@code damaged} is called for entries that turn out to be unreadable.
     */
    public void start(Consumer<IndexEntry> damaged) {
        this.damaged = damaged;
        ports.memory.include(index);
        log.start();
    }

    /**
     * Returns the number of damaged ranges and unknown records that were found when the log was
     * opened.
     */
    public long damages() {
        return unknownRecords + log.recovery().damage().size();
    }

    void meetDamage(Slot slot) {
        damaged.accept(index.meta(slot));
    }

    public void apply(Key key, Cell cell, Consumer<Reply> done) {
        if (!closed) {
            cellWriter.apply(key, cell, done);
        }
    }

    /**
     * Removes the cell of a key if it has exactly this version.
     *
     * @param done gets true once the cell is removed and cannot come back; false if it was not
     *     removed, for example because the disk is full
     */
    public void giveUp(Key key, Version version, Consumer<Boolean> done) {
        if (!closed) {
            cellWriter.giveUp(key, version, 0, done);
        }
    }

    /**
     * Removes the cell of a key if it is exactly this cell; like {@link #giveUp(Key, Version,
     * Consumer)}.
     */
    public void giveUp(KeyCell cell, Consumer<Boolean> done) {
        if (!closed) {
            boolean siblings = cell.cell() instanceof Siblings;
            long hash = siblings ? CellRecord.of(cell.key(), cell.cell()).hash() : 0;
            cellWriter.giveUp(cell.key(), cell.cell().version(), hash, done);
        }
    }

    /**
     * Whether the current cell of the key, or one that is still being written, is older than a
     * delete with this version. Siblings with a value always count, because some of their values
     * may be older.
     */
    public boolean holdsOlderThan(Key key, Version delete) {
        IndexEntry held = meta(key);
        return (held != null && held.mayBeHiddenBy(delete))
                || cellWriter.holdsOlderThan(key, delete);
    }

    /** Whether a cell with a version from before a time is still being written. */
    public boolean isWritingBefore(long millis) {
        return cellWriter.isWritingBefore(millis);
    }

    /** Returns the entry of a key in the index, or null. */
    public @Nullable IndexEntry meta(Key key) {
        Slot slot = index.find(key);
        return slot == null ? null : index.meta(slot);
    }

    /** Reads the cell of a key; returns null if there is none or it is damaged. */
    public @Nullable Cell read(Key key) {
        Slot slot = index.find(key);
        KeyCell stored = slot == null || slot.damaged() ? null : readOrTell(slot);
        return stored == null ? null : stored.cell();
    }

    /** Like {@link #read(Key)}, but includes cells that are not on disk yet. */
    public @Nullable Cell readNewest(Key key) {
        Cell queued = cellWriter.queued(key);
        return queued == null ? read(key) : queued;
    }

    /** Reads the cell of an entry; reports the damage and returns null if it is damaged. */
    @Nullable KeyCell readOrTell(Slot slot) {
        KeyCell stored = read(slot);
        if (stored == null) {
            meetDamage(slot);
        }
        return stored;
    }

    /** Reads a cell; returns null if it is damaged, without reporting the damage. */
    @Nullable KeyCell read(Slot slot) {
        return decode(slot.hash(), log.read(slot.position(), slot.frameBytes()));
    }

    private @Nullable KeyCell decode(long hash, @Nullable ByteBuffer payload) {
        List<CellRecord> records = payload == null ? List.of() : form.readKnown(payload);
        if (records.isEmpty() || records.getFirst().hash() != hash) {
            return null;
        }
        return new KeyCell(records.getFirst().key(), records.getFirst().cell());
    }

    /**
     * Returns a page of the entries that were written before {@code beforeMillis}. For the other
     * parameters, see {@link WalStore#tombstones}.
     */
    public IndexEntryPage page(long beforeMillis, int fromLeaf, int limit) {
        return index.page(slot -> slot.wallMillis() < beforeMillis, fromLeaf, limit);
    }

    /**
     * Reads cells on a worker. Leaves out cells that are missing or damaged, and those that a write
     * has replaced, or a compaction has moved, during the read.
     */
    public void read(List<Key> keys, Consumer<List<KeyCell>> done) {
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
                            meetDamage(slot);
                        }
                    }
                    done.accept(cells);
                });
    }

    /**
     * Reads cells on a worker, as they are at the time of this call. Leaves out cells that are
     * missing or damaged. Does not report damage, so that it starts no repair.
     */
    public void peek(List<Key> keys, Consumer<Map<Key, Cell>> done) {
        List<Slot> slots =
                keys.stream().map(index::find).filter(s -> s != null && !s.damaged()).toList();
        List<Long> hashes = slots.stream().map(Slot::hash).toList();
        List<Supplier<@Nullable ByteBuffer>> records =
                slots.stream().map(at -> log.reading(at.position(), at.frameBytes())).toList();
        ports.reader.submit(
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
                        .map(place -> log.reading(place.position(), place.frameBytes()))
                        .toList();
        ports.reader.submit(
                () -> keep.apply(records.stream().map(Supplier::get).toList()),
                payloads -> {
                    if (!closed) {
                        done.accept(payloads);
                    }
                },
                impossible -> {});
    }

    /** Whether the memory has no room for one more entry; see {@link IndexMemoryBudget#isFull}. */
    public boolean isMemoryFull(boolean urgent) {
        return ports.memory.isFull(urgent);
    }

    public long entries() {
        return index.entries;
    }

    /** Returns the wall time of the oldest version in the index; 0 if the index is empty. */
    public long oldestMillis() {
        long oldest = Long.MAX_VALUE;
        for (int leaf = index.nextLeaf(0);
                leaf < KeyIndex.LEAVES;
                leaf = index.nextLeaf(leaf + 1)) {
            for (Slot slot : index.slots(leaf)) {
                oldest = Math.min(oldest, slot.wallMillis());
            }
        }
        return index.entries == 0 ? 0 : oldest;
    }

    /** Returns the size of the live records and of those that are still being written, in bytes. */
    public long bytes() {
        return index.liveBytes + cellWriter.queuedBytes;
    }

    public LogStatus log() {
        return log.status();
    }

    /** Returns where the live records lie. The cost does not grow with the number of keys. */
    public LogSpaceMap layout() {
        LogSpaceMapBuilder layout = new LogSpaceMapBuilder(log);
        if (index.entries > MAX_LOCATED_RECORDS) {
            layout.addSegments(index::liveBytesIn);
        } else {
            for (int leaf = index.nextLeaf(0);
                    leaf < KeyIndex.LEAVES;
                    leaf = index.nextLeaf(leaf + 1)) {
                index.slots(leaf).forEach(at -> layout.addRecord(at.position(), at.frameBytes()));
            }
        }
        return layout.build(snapshotMark, index.entries);
    }

    /** Frees disk space if much of the log is no longer needed; see {@link Compactor}. */
    public void compactIfNeeded(long fromBytes) {
        compactor.runIfNeeded(fromBytes);
    }

    public void close(Runnable done) {
        closed = true;
        ports.memory.leaveOut(index);
        log.close(done);
    }
}
