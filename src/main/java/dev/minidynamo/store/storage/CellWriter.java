package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.store.storage.wal.SegmentedLog;
import dev.minidynamo.store.version.CellMerge;
import dev.minidynamo.store.version.LastWriteWinsRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Merges cells into the log, and answers once the result is durable.
 *
 * <p>A new cell is merged with the newest queued cell of its key. If none is queued, it is merged
 * with the cell that the index points at. The result is appended to the log, unless the new cell
 * adds nothing. If it adds nothing to a queued cell, the answer waits until the queued cell is
 * durable.
 */
final class CellWriter {

    /** The sender keeps its copy or hint, and succeeds after a client has merged the values. */
    private static final Reply TOO_LARGE =
            new Reply.Refused(Reason.OVERLOADED, "the values of the key are too large to merge");

    private final SegmentedLog log;
    private final KeyIndex index;
    private final CellRecord.Format format;
    private final CellReader reader;
    private final Map<Key, QueuedCell> queued = new HashMap<>();
    private final Set<Key> beingRemoved = new HashSet<>();
    private long queuedBytes;

    /** A cell that waits to be written to the log, or is being written. */
    private static final class QueuedCell {

        private final Cell cell;
        private final List<Consumer<Reply>> sameCellCallbacks = new ArrayList<>();
        private final List<Consumer<Reply>> olderCellCallbacks = new ArrayList<>();

        /**
         * The cell of the same key that was queued before this one. On a full disk, this cell can
         * be refused while the earlier cell is still queued.
         */
        private @Nullable QueuedCell previous;

        private boolean ended;

        QueuedCell(Cell cell, @Nullable QueuedCell previous, Consumer<Reply> done) {
            this.cell = cell;
            this.previous = previous;
            sameCellCallbacks.add(done);
        }

        void answer(Reply forSame, Reply forOlder) {
            sameCellCallbacks.forEach(done -> done.accept(forSame));
            olderCellCallbacks.forEach(done -> done.accept(forOlder));
        }
    }

    CellWriter(SegmentedLog log, KeyIndex index, CellRecord.Format format, CellReader reader) {
        this.log = log;
        this.index = index;
        this.format = format;
        this.reader = reader;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /**
     * Whether a new cell or a removal of the key is being written. Until this has ended, compaction
     * must not copy the present record of the key.
     */
    boolean isBusy(Key key) {
        return queued.containsKey(key) || beingRemoved.contains(key);
    }

    boolean isBeingRemoved(Key key) {
        return beingRemoved.contains(key);
    }

    /**
     * Whether a queued cell of the key, or one of the siblings in it, may be older than a delete
     * with this version.
     */
    boolean holdsOlderThan(Key key, Version delete) {
        for (QueuedCell entry = queued.get(key); entry != null; entry = entry.previous) {
            boolean siblings = entry.cell instanceof Siblings && entry.cell.hasValue();
            if (siblings || LastWriteWinsRule.compare(delete, entry.cell.version()) > 0) {
                return true;
            }
        }
        return false;
    }

    boolean isWritingBefore(long millis) {
        return queued.values().stream().anyMatch(cell -> cell.cell.version().wallMillis() < millis);
    }

    /** Returns the newest cell of a key that is still being written, or null. */
    @Nullable Cell queued(Key key) {
        QueuedCell newest = queued.get(key);
        return newest == null ? null : newest.cell;
    }

    /**
     * @param urgent whether the cell may use the reserve of a full disk
     */
    void apply(Key key, Cell cell, boolean urgent, Consumer<Reply> done) {
        QueuedCell previous = queued.get(key);
        Slot slot = previous == null ? index.find(key) : null;
        if (previous != null && CellMerge.includes(previous.cell, cell)) {
            (cell.equals(previous.cell) ? previous.sameCellCallbacks : previous.olderCellCallbacks)
                    .add(done);
        } else if (previous != null) {
            append(key, CellMerge.join(previous.cell, cell), urgent, done);
        } else if (slot == null) {
            append(key, cell, urgent, done);
        } else {
            applyToStored(key, cell, slot, urgent, done);
        }
    }

    /**
     * Merges a cell with the durable cell of its key. Usually the version and the hash in the index
     * decide, so the durable cell is not read from disk.
     */
    private void applyToStored(
            Key key, Cell cell, Slot slot, boolean urgent, Consumer<Reply> done) {
        Version stored = index.version(slot);
        int order = LastWriteWinsRule.compare(cell.version(), stored);
        if (slot.siblings() || cell instanceof Siblings) {
            joinWithStored(key, cell, slot, urgent, done); // The versions alone cannot decide.
        } else if (order > 0) {
            append(key, cell, urgent, done);
        } else if (order < 0) {
            done.accept(new Reply.Superseded(stored));
        } else if (!slot.damaged() && slot.hash() == CellRecord.of(key, cell).hash()) {
            done.accept(new Reply.Written());
        } else {
            joinWithStored(key, cell, slot, urgent, done);
        }
    }

    /**
     * Merges a cell with the durable cell of its key. If that cell is damaged, reports the damage,
     * because the new cell may lack values that the damaged one had.
     */
    private void joinWithStored(
            Key key, Cell cell, Slot slot, boolean urgent, Consumer<Reply> done) {
        KeyCell current = slot.damaged() ? null : reader.readOrReportDamage(slot);
        if (current == null) {
            append(key, cell, urgent, done);
        } else if (CellMerge.includes(current.cell(), cell)) {
            boolean same = cell.equals(current.cell());
            done.accept(
                    same ? new Reply.Written() : new Reply.Superseded(current.cell().version()));
        } else {
            append(key, CellMerge.join(current.cell(), cell), urgent, done);
        }
    }

    private void append(Key key, Cell cell, boolean urgent, Consumer<Reply> done) {
        byte[] encoded = CellRecord.encode(key, cell);
        byte[] payload = format.wrap(encoded);
        if (payload.length > LogOptions.MAX_RECORD_BYTES) {
            done.accept(TOO_LARGE);
            return;
        }
        QueuedCell entry = new QueuedCell(cell, queued.get(key), done);
        CellRecord record = CellRecord.of(key, cell, encoded);
        log.append(
                payload,
                urgent,
                (position, frameBytes) -> {
                    index.put(record, position, frameBytes);
                    dequeue(key, entry, payload.length);
                    entry.answer(new Reply.Written(), new Reply.Superseded(cell.version()));
                },
                (diskFull, why) -> {
                    Reply refusal =
                            new Reply.Refused(diskFull ? Reason.DISK_FULL : Reason.OVERLOADED, why);
                    dequeue(key, entry, payload.length);
                    entry.answer(refusal, refusal);
                });
        // Only now, because a key stays busy until the log has answered.
        queued.put(key, entry);
        queuedBytes += payload.length;
    }

    /**
     * Removes a written or refused cell from the queue. If an earlier cell of the key is still
     * being written, the earlier cell becomes the newest queued cell again.
     */
    private void dequeue(Key key, QueuedCell entry, int bytes) {
        queuedBytes -= bytes;
        entry.ended = true;
        while (entry.previous != null && entry.previous.ended) {
            entry.previous = entry.previous.previous;
        }
        queued.computeIfPresent(key, (_, newest) -> newest == entry ? entry.previous : newest);
    }

    /**
     * Removes the cell of a key; see {@link IndexedCellLog#remove(Key, Version, Consumer)}. If
     * another cell is merged with it meanwhile, the result stays, even if it has the same version.
     *
     * @param hash the hash that the record must have, or null if the version is enough to identify
     *     it
     * @param dead whether the cell is dead, so that a full disk need not record its removal
     */
    void remove(
            Key key, Version version, @Nullable Long hash, boolean dead, Consumer<Boolean> done) {
        Slot stored = findStored(key, version, hash);
        if (stored == null || isBusy(key)) {
            done.accept(false);
            return;
        }
        long storedHash = stored.hash();
        Runnable removeFromIndex =
                () -> {
                    beingRemoved.remove(key);
                    Slot slot = findStored(key, version, storedHash);
                    if (slot != null) {
                        index.remove(slot);
                    }
                    done.accept(slot != null);
                };
        log.append(
                format.wrap(CellRecord.encodeRemoval(key, version)),
                /* urgent= */ !dead,
                (position, frameBytes) -> log.whenSynced(removeFromIndex),
                (diskFull, why) -> {
                    if (diskFull && dead) {
                        log.whenSynced(removeFromIndex);
                    } else {
                        beingRemoved.remove(key);
                        done.accept(false);
                    }
                });
        beingRemoved.add(key);
    }

    private @Nullable Slot findStored(Key key, Version version, @Nullable Long hash) {
        Slot slot = index.find(key);
        boolean same =
                slot != null
                        && index.version(slot).equals(version)
                        && (hash == null || hash == slot.hash());
        return same ? slot : null;
    }
}
