package dev.minidynamo.store.storage.offline;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.index.IndexSnapshotFormat;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.state.ClockFileContent;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.store.storage.wal.ReadOnlyLog;
import dev.minidynamo.store.storage.wal.ReadOnlySegment;
import dev.minidynamo.store.storage.wal.ReadOnlySegment.Flaw;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of a node's write-ahead log, in the order in which they were written. Nothing is
 * changed, and only one part of one segment is in memory at a time.
 *
 * <p>The node may be running. It then appends records and deletes compacted segments while they are
 * listed, and neither counts as damage.
 */
public final class LogListing {

    /** Receives the records of the log in their order, and after each segment its flaws. */
    public interface Visitor {

        /** Receives an intact record; see {@link LogPosition#position()} for its position. */
        void onRecord(long position, CellRecord record);

        void onFlaw(String path, Flaw flaw);
    }

    private static final CellRecord.Format CELLS = new CellRecord.Format() {};

    private static final String SNAPSHOT =
            StoreOptions.DIRECTORY + "/" + IndexSnapshotFormat.FILE_NAME;

    /** How often the files are listed at most, if a running node changes them meanwhile. */
    private static final int MAX_ATTEMPTS = 5;

    private final Disk disk;
    private final boolean running;
    private final List<ReadOnlySegment> segments;
    private final List<String> damagedFiles;

    private LogListing(
            Disk disk, boolean running, List<ReadOnlySegment> segments, List<String> damagedFiles) {
        this.disk = disk;
        this.running = running;
        this.segments = segments;
        this.damagedFiles = damagedFiles;
    }

    /** Whether a data folder, or a backup of one, has a log. */
    public static boolean isIn(Disk disk) throws IOException {
        return ReadOnlyLog.isIn(disk, StoreOptions.DIRECTORY);
    }

    /**
     * Finds the segments. Their records are not read yet.
     *
     * @param running whether a node uses the folder
     */
    public static LogListing open(Disk disk, boolean running) throws IOException {
        // Compaction can delete a segment just after the manifest has been read. The next manifest
        // no longer lists it, whereas a lost segment is missing each time.
        for (int attempt = 1; running && attempt < MAX_ATTEMPTS; attempt++) {
            try {
                LogListing listing = find(disk, /* running= */ true);
                if (listing.damagedFiles.isEmpty()) {
                    return listing;
                }
            } catch (IOException changed) {
                // The last attempt reports an error that lasts.
            }
        }
        return find(disk, running);
    }

    private static LogListing find(Disk disk, boolean running) throws IOException {
        ClockFileContent clock = ClockFileContent.read(disk);
        List<String> damagedFiles = new ArrayList<>();
        List<ReadOnlySegment> segments =
                new ReadOnlyLog(disk, StoreOptions.DIRECTORY, damagedFiles::add)
                        .segments(
                                CellRecord.VERSION,
                                clock == null ? LogPosition.START : clock.durable());
        return new LogListing(disk, running, segments, damagedFiles);
    }

    /** Returns a phrase for each file that is missing or unusable, beginning with its path. */
    public List<String> damagedFiles() {
        return List.copyOf(damagedFiles);
    }

    /**
     * Returns the point from which a start would replay the log. This is {@link LogPosition#START}
     * unless the folder has an intact snapshot.
     */
    public LogPosition replayStart() throws IOException {
        try {
            return disk.exists(SNAPSHOT)
                    ? IndexSnapshotFormat.readMark(disk, SNAPSHOT)
                    : LogPosition.START;
        } catch (ChecksummedFile.DamagedException damaged) {
            return LogPosition.START;
        }
    }

    /** Reads the whole log. */
    public void forEach(Visitor visitor) throws IOException {
        for (ReadOnlySegment segment : segments) {
            try {
                list(segment, visitor);
            } catch (IOException failure) {
                if (!isCompacted(segment)) {
                    throw failure;
                }
            }
        }
    }

    private void list(ReadOnlySegment segment, Visitor visitor) throws IOException {
        try (DiskFile file = disk.open(segment.path())) {
            List<Flaw> flaws =
                    segment.list(
                            file,
                            running,
                            (position, _, payload) -> decode(position, payload, visitor));
            if (!flaws.isEmpty() && !isCompacted(segment)) {
                flaws.forEach(flaw -> visitor.onFlaw(segment.path(), flaw));
            }
        }
    }

    private static void decode(long position, ByteBuffer payload, Visitor visitor) {
        CELLS.readKnown(payload).forEach(record -> visitor.onRecord(position, record));
    }

    private boolean isCompacted(ReadOnlySegment segment) throws IOException {
        return running && !disk.exists(segment.path());
    }
}
