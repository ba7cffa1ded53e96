package dev.minidynamo.store.storage.wal;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The parameters for opening a log.
 *
 * @param from the point at which the replay begins; the records before it are not read, but their
 *     segments have to exist
 * @param durable the point up to which the log is known to have been synced. A bad record before it
 *     is damage, even if no record follows.
 * @param progress receives sentences about a long replay, on the worker
 */
public record LogOpenRequest(LogPosition from, LogPosition durable, Consumer<String> progress) {

    public static final LogOpenRequest ALL =
            new LogOpenRequest(LogPosition.START, LogPosition.START, sentence -> {});

    /** Receives the records of a log, in order, while the log is opened; called on the worker. */
    @FunctionalInterface
    public interface Replay {

        /**
         * Processes one record. {@link SegmentedLog#read} accepts the same position and length. The
         * payload is a view of a larger buffer, so it must be copied if it is kept.
         */
        void record(long position, int frameBytes, ByteBuffer payload);
    }
}
