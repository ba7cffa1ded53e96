package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.storage.index.EntryTotals;
import dev.minidynamo.store.storage.index.IndexMemoryBudget;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.LogSpaceMap;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The background work of a store: it measures the use of memory and disk, and starts snapshots and
 * compactions when they are due or requested.
 */
public final class StoreUpkeep {

    private final Scheduler scheduler;
    private final StoreOptions options;
    private final IndexedCellLog cells;
    private final IndexSnapshotWriter snapshotWriter;
    private final SetAsideFolder setAside;
    private final IndexMemoryBudget memory;
    private final DiskSpaceReserve reserve;
    private final LongSupplier expiryMillis;
    private DeadEntryCost deadEntryCost = DeadEntryCost.LOW;

    StoreUpkeep(
            Scheduler scheduler,
            StoreOptions options,
            IndexedCellLog cells,
            IndexSnapshotWriter snapshotWriter,
            SetAsideFolder setAside,
            IndexMemoryBudget memory,
            DiskSpaceReserve reserve,
            LongSupplier expiryMillis) {
        this.scheduler = scheduler;
        this.options = options;
        this.cells = cells;
        this.snapshotWriter = snapshotWriter;
        this.setAside = setAside;
        this.memory = memory;
        this.reserve = reserve;
        this.expiryMillis = expiryMillis;
    }

    /** Starts the periodic work, which ends when the log is closed. */
    void start() {
        scheduler.after(options.maintenance().everyMillis(), this::maintain);
    }

    private void maintain() {
        if (!cells.log().isClosed()) {
            if (!snapshotWriter.status().running()) {
                cells.reuseWriters();
            }
            snapshotWriter.runIfNeeded();
            setAside.recount();
            reserve.measure(options.minFreeDiskBytes());
            deadEntryCost = space().deadEntryCost();
            cells.compactIfNeeded(options.maintenance().compactBytes());
            scheduler.after(options.maintenance().everyMillis(), this::maintain);
        }
    }

    /** Writes a snapshot of the index now; {@code done} gets a message about the outcome. */
    public void snapshot(Consumer<String> done) {
        snapshotWriter.run(done);
    }

    /** Compacts all present segments; {@code done} gets a message about the outcome. */
    public void compact(Consumer<String> done) {
        cells.compactor().runAll(done);
    }

    /** Returns where the live records lie in the log. */
    public LogSpaceMap layout() {
        return cells.layout(snapshotWriter.lastMark());
    }

    /** Returns the reason why a snapshot that is due has not been written, or an empty string. */
    public String snapshotFailure() {
        return snapshotWriter.isDue() ? snapshotWriter.status().lastError() : "";
    }

    public SpaceUsage space() {
        long now = expiryMillis.getAsLong();
        EntryTotals dead = cells.index().dead(now);
        return new SpaceUsage(
                memory.bytes(),
                memory.maxBytes(),
                memory.deadBytes(now),
                cells.index().liveBytes(),
                dead.recordBytes(),
                reserve.isShort() || reserve.isNearlyFull());
    }

    /** Whether the disk is full, or has had room for less than a second. */
    public boolean isDiskFull() {
        return reserve.wasShortLately();
    }

    /** Returns the most space that a full disk needs before it takes writes again. */
    public long missingDiskBytes() {
        return reserve.missingBytes();
    }

    /** Whether the removal of all dead entries would let a full disk take writes again. */
    public boolean wouldRemovalFreeDisk() {
        return cells.compactor()
                .wouldMakeRoom(cells.index().dead(expiryMillis.getAsLong()).recordBytes());
    }

    /**
     * Returns the cost of the dead entries, as computed from {@link #space} a few seconds ago. The
     * value is cached, because the header of each message contains it.
     */
    public DeadEntryCost deadEntryCost() {
        return deadEntryCost;
    }
}
