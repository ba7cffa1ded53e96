package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.offline.OfflineFolderReader;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.StandaloneSegment;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The folder in which a node keeps the values that it drops because of a peer's {@link
 * PurgeHorizon} (P1). The peer may have another history, and these may then be the only copies.
 *
 * <p>Each batch of values is one {@link StandaloneSegment}. The node never reads or deletes these
 * files; it only counts their values, by their names. {@link OfflineFolderReader} reads them, and
 * the operator can delete them at any time.
 */
public final class SetAsideFolder {

    /** The name of this folder in the data folder of a node. */
    public static final String NAME = "set-aside";

    private final NodeEnvironment environment;
    private final DiskSpaceReserve reserve;
    private final String path;
    private long values;
    private String failure = "";

    SetAsideFolder(NodeEnvironment environment, DiskSpaceReserve reserve, long values) {
        this.environment = environment;
        this.reserve = reserve;
        this.path = environment.disk().locate(NAME);
        this.values = values;
    }

    /** Returns the number of values in the folder; 0 if it cannot be read. Runs on a worker. */
    static long count(Disk disk) {
        try {
            long values = 0;
            for (String name : disk.list(NAME)) {
                StandaloneSegment file = StandaloneSegment.named(name);
                values += file == null ? 0 : file.records();
            }
            return values;
        } catch (IOException unreadable) {
            return 0;
        }
    }

    /** Returns what the folder holds, including the values of earlier processes. */
    public SetAsideStatus status() {
        return new SetAsideStatus(values, path);
    }

    /** Returns why the last batch could not be written, or an empty string. */
    public String failure() {
        return failure;
    }

    /**
     * Writes cells; {@code done} gets true once they are durable, and false if that has failed.
     * Hidden keys are left out, because a write is acknowledged only once its own key has it.
     */
    public void add(List<KeyCell> dropped, Consumer<Boolean> done) {
        List<KeyCell> cells = dropped.stream().filter(cell -> !cell.key().isHidden()).toList();
        if (cells.isEmpty()) {
            environment.scheduler().execute(() -> done.accept(true));
            return;
        }
        boolean spaceShort = reserve.isShort();
        environment
                .backgroundWorker()
                .submit(
                        () -> write(cells, spaceShort),
                        isNew -> {
                            values += isNew ? cells.size() : 0;
                            failure = "";
                            done.accept(true);
                        },
                        error -> {
                            failure =
                                    error instanceof DiskFullException
                                            ? "the disk is full"
                                            : String.valueOf(error.getMessage());
                            done.accept(false);
                        });
    }

    private boolean write(List<KeyCell> cells, boolean spaceShort) throws IOException {
        if (spaceShort) {
            // Any free space may come from the reserve, which is needed to drop the values from the
            // store.
            throw new DiskFullException("the disk is full");
        }
        List<byte[]> payloads =
                cells.stream().map(one -> CellRecord.encode(one.key(), one.cell())).toList();
        reserve.requireRoomFor(StandaloneSegment.maxBytes(payloads));
        return StandaloneSegment.write(environment.disk(), NAME, payloads);
    }

    /** Notices files that the operator has deleted. */
    void recount() {
        if (values > 0) {
            environment
                    .backgroundWorker()
                    .submit(() -> count(environment.disk()), count -> values = count, _ -> {});
        }
    }
}
