package dev.minidynamo.store.storage.state;

import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.SegmentedLog;

/**
 * What a node remembers about itself across restarts: how far its clock had come (P8), and whether
 * it has caught up (P13). {@link ClockFileContent} has the format.
 */
public final class ClockFile {

    /**
     * The time by which the clock file must be ahead of the consent in the {@link HorizonFile}. If
     * it is not, the next start takes the folder for a backup.
     *
     * <p>The margin allows for the bound of the timestamps, which lies ahead of the wall clock, and
     * for a difference between the clocks. A folder in normal use meets it easily, because the time
     * that a node consents to lies in the past by about the minimum age of a tombstone, which is
     * far more.
     */
    public static final long MARGIN_MILLIS = 5_000;

    private final ClockFileContent atStart;
    private final StateFileWriter writer;
    private ClockFileContent content;

    public ClockFile(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            SegmentedLog log,
            ClockFileContent atStart) {
        this.atStart = atStart;
        this.content = atStart;
        this.writer =
                new StateFileWriter(
                        environment,
                        reserve,
                        record -> ClockFileContent.write(environment.disk(), record),
                        () -> content.withDurable(log.durable()).encode());
    }

    /**
     * Whether the data directory was created without data, and the node had not caught up with the
     * other replicas when this process started (P13).
     */
    public boolean blank() {
        return atStart.blank();
    }

    /** Returns the last wall time written to disk before this start; 0 if there is none. */
    public long lastAliveMillis() {
        return atStart.aliveMillis();
    }

    /** Writes an upper bound of the timestamps given out, and the current wall time, to disk. */
    public void persist(long hlcUpperBound, long aliveMillis, Runnable durable) {
        content = content.withClock(hlcUpperBound, aliveMillis);
        writer.write(durable);
    }

    /** Writes the file with at least this wall time. */
    public void persistAtLeast(long aliveMillis, Runnable durable) {
        persist(content.hlcUpperBound(), Math.max(content.aliveMillis(), aliveMillis), durable);
    }

    /** Whether the node has caught up with the other replicas of its data; survives restarts. */
    public boolean synchronised() {
        return content.synchronised();
    }

    public void setSynchronised(boolean synchronised, Runnable durable) {
        content = content.withSynchronised(synchronised);
        writer.write(durable);
    }

    /** Writes how far the log is synced, and changes nothing else. */
    public void persistLogPosition(Runnable durable) {
        writer.write(durable);
    }

    /** Returns how long the current write has taken so far; 0 if there is none. */
    public long writingNanos() {
        return writer.writingNanos();
    }
}
