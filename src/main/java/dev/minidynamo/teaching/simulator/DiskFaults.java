package dev.minidynamo.teaching.simulator;

import dev.minidynamo.teaching.simulator.SimDisk.Operation;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Injects errors into the operations of a node's disk: repeated errors for reads, a single error
 * for a change or a sync.
 */
public final class DiskFaults implements SimDisk.Faults {

    private long failEveryRead;
    private long reads;
    private long changesLeft = -1;
    private long syncsLeft = -1;
    private boolean gaveAny;

    /** Whether no file can be opened or created, because the folder was deleted. */
    boolean folderDeleted;

    void failReads(long every) {
        failEveryRead = every;
    }

    void failChange(long away) {
        changesLeft = away;
    }

    void failSync(long away) {
        syncsLeft = away;
    }

    void clear() {
        failEveryRead = 0;
        changesLeft = -1;
        syncsLeft = -1;
    }

    public boolean hasInjectedAny() {
        return gaveAny;
    }

    public boolean isFolderDeleted() {
        return folderDeleted;
    }

    @Override
    public @Nullable IOException before(Operation operation, String path, long ordinal) {
        if (folderDeleted && (operation == Operation.OPEN || operation == Operation.CREATE)) {
            return error("open", path);
        }
        return switch (operation) {
            case READ ->
                    failEveryRead > 0 && ++reads % failEveryRead == 0 ? error("read", path) : null;
            case WRITE, CREATE, MAKE_DIRECTORY, RESIZE, RENAME, DELETE ->
                    changesLeft >= 0 && changesLeft-- == 0 ? error("change", path) : null;
            case SYNC, SYNC_DIRECTORY ->
                    syncsLeft >= 0 && syncsLeft-- == 0 ? error("sync", path) : null;
            case OPEN, LIST -> null;
        };
    }

    private IOException error(String what, String path) {
        gaveAny = true;
        return new IOException("input/output error on " + what + " of " + path);
    }
}
