package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.index.IndexMemoryBudget;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.WritesPerSecond;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.LogOpenRequest;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import java.io.IOException;
import java.util.List;

/**
 * Opens {@link IndexedCellLog}s. All logs of a node share one limit for memory and one reserve of
 * disk space. The methods run on the worker that writes the log.
 */
public final class CellLogFactory {

    private final NodeEnvironment environment;
    private final DiskWorker writeWorker;
    private final DiskWorker readWorker;
    private final IndexMemoryBudget memory;
    private final DiskSpaceReserve reserve;
    private final int maxBlockKeys;

    /**
     * Creates a factory for logs with these workers.
     *
     * @param readWorker reads what the event loop should not read itself, such as the records that
     *     compaction copies
     * @param maxBlockKeys see {@link StoreOptions}
     */
    public CellLogFactory(
            NodeEnvironment environment,
            DiskWorker writeWorker,
            DiskWorker readWorker,
            IndexMemoryBudget memory,
            DiskSpaceReserve reserve,
            int maxBlockKeys) {
        this.environment = environment;
        this.writeWorker = writeWorker;
        this.readWorker = readWorker;
        this.memory = memory;
        this.reserve = reserve;
        this.maxBlockKeys = maxBlockKeys;
    }

    /** Opens and replays the hints in a directory, which is created if it does not exist. */
    public IndexedCellLog open(LogOptions options, CellRecord.Format format) throws IOException {
        KeyIndex index = new KeyIndex(new WritesPerSecond());
        IndexedCellLog cells = open(options, format, index, LogOpenRequest.ALL);
        cells.log().acknowledgeDamage();
        return cells;
    }

    /**
     * Opens a log and replays it on top of an index from a snapshot. The caller must record the
     * damage, and then call {@link SegmentedLog#acknowledgeDamage}.
     */
    IndexedCellLog open(
            LogOptions options, CellRecord.Format format, KeyIndex index, LogOpenRequest request)
            throws IOException {
        long[] unknownRecords = {0};
        LogOpenRequest.Replay replay =
                (position, frameBytes, payload) -> {
                    List<CellRecord> records = format.readKnown(payload);
                    records.forEach(record -> index.replay(record, position, frameBytes));
                    unknownRecords[0] += records.isEmpty() ? 1 : 0;
                };
        SegmentedLog log =
                new SegmentedLog(environment, writeWorker, reserve, options, request, replay);
        index.orderKeys(maxBlockKeys);
        CellReader reader = new CellReader(log, index, format, readWorker);
        CellWriter writer = new CellWriter(log, index, format, reader);
        Compactor compactor =
                new Compactor(
                        log,
                        index,
                        format,
                        reader,
                        writer,
                        reserve,
                        environment.scheduler(),
                        environment.clock());
        return new IndexedCellLog(log, index, reader, writer, compactor, memory, unknownRecords[0]);
    }
}
