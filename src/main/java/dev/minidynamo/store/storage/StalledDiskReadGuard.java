package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.KeyIndex.Place;
import dev.minidynamo.store.storage.state.ClockFile;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import java.util.List;

/**
 * Prevents reads from blocking the event loop while the disk hangs (P12).
 *
 * <p>Usually the data is in the operating system's cache, and the event loop reads it directly,
 * because handing the read to another thread would take longer. But while a write to the disk is
 * overdue, a worker first reads each record, so that it is in the cache when the event loop reads
 * it. If this takes too long, the read is given up, and other replicas answer.
 *
 * <p>One case remains: if the disk begins to hang during a read that is not in the cache, the event
 * loop waits.
 */
final class StalledDiskReadGuard {

    /** Far longer than a sync of a healthy disk. */
    private static final long SLOW_WRITE_NANOS = 100_000_000;

    /** Leaves the coordinator time to ask another replica. */
    private static final long TIMEOUT_MILLIS = 200;

    private final SegmentedLog log;
    private final KeyIndex index;
    private final CellReader reader;
    private final ClockFile clockFile;
    private final Scheduler scheduler;
    private int stalledReads;

    StalledDiskReadGuard(
            SegmentedLog log,
            KeyIndex index,
            CellReader reader,
            ClockFile clockFile,
            Scheduler scheduler) {
        this.log = log;
        this.index = index;
        this.reader = reader;
        this.clockFile = clockFile;
        this.scheduler = scheduler;
    }

    /** Whether a write has been under way for so long that the disk may hang. */
    boolean isDiskSlow() {
        return log.writingNanos() > SLOW_WRITE_NANOS || clockFile.writingNanos() > SLOW_WRITE_NANOS;
    }

    /**
     * Runs {@code read} once the records of a token can be read without waiting, or {@code
     * timedOut} if this takes too long.
     */
    void onceReadable(long token, Runnable read, Runnable timedOut) {
        List<Slot> entries = isDiskSlow() ? index.find(token) : List.of();
        List<Place> records = entries.stream().map(Place::of).toList();
        if (records.isEmpty()) {
            read.run();
        } else if (stalledReads > 0) {
            timedOut.run();
        } else {
            await(records, read, timedOut);
        }
    }

    private void await(List<Place> records, Runnable read, Runnable timedOut) {
        boolean[] late = {false};

        Scheduler.Timer timeoutTimer =
                scheduler.after(
                        TIMEOUT_MILLIS,
                        () -> {
                            late[0] = true;
                            stalledReads++;
                            timedOut.run();
                        });
        reader.cacheRecords(
                records,
                () -> {
                    timeoutTimer.cancel();
                    if (late[0]) {
                        stalledReads--;
                    } else {
                        read.run();
                    }
                });
    }
}
