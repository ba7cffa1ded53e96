package dev.minidynamo.store.storage.wal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Holds the records that wait to be written, and forms batches of them. */
final class GroupCommitQueue {

    private final LogOptions options;
    private final ArrayDeque<QueuedRecord> queue = new ArrayDeque<>();
    private long bytes;

    record QueuedRecord(
            byte[] payload,
            boolean urgent,
            SegmentedLog.Durable durable,
            SegmentedLog.Refused refused) {

        int maxFrameBytes() {
            return payload.length + RecordFrame.MAX_OVERHEAD;
        }
    }

    GroupCommitQueue(LogOptions options) {
        this.options = options;
    }

    /**
     * Adds a record, unless too many bytes are waiting. Urgent records, such as deletes, may exceed
     * that limit by one batch, but not more than double it.
     */
    boolean offer(QueuedRecord record) {
        long limit = options.maxQueueBytes();
        long max = record.urgent() ? limit + Math.min(limit, LogOptions.MAX_BATCH_BYTES) : limit;
        boolean room = queue.isEmpty() || bytes + record.maxFrameBytes() <= max;
        if (room) {
            add(record);
        }
        return room;
    }

    void add(QueuedRecord record) {
        queue.add(record);
        bytes += record.maxFrameBytes();
    }

    long bytes() {
        return bytes;
    }

    int size() {
        return queue.size();
    }

    /** Removes all waiting records, and returns them after {@code first}. */
    List<QueuedRecord> drainWith(List<QueuedRecord> first) {
        List<QueuedRecord> all = new ArrayList<>(first);
        all.addAll(queue);
        queue.clear();
        bytes = 0;
        return all;
    }

    /**
     * Removes and returns as many records as fit into one batch and into the current segment, which
     * ends at {@code offset} so far. An empty segment takes a record of any size.
     */
    List<QueuedRecord> take(long offset) {
        List<QueuedRecord> batch = new ArrayList<>();
        long room = options.segmentBytes() - offset;
        long max = Math.min(room, LogOptions.MAX_BATCH_BYTES);
        long taken = 0;
        while (!queue.isEmpty()) {
            long next = queue.getFirst().maxFrameBytes();
            taken += next;
            boolean fits =
                    batch.isEmpty() ? taken <= room || offset == SegmentHeader.BYTES : taken <= max;
            if (!fits) {
                break;
            }
            batch.add(queue.removeFirst());
            bytes -= next;
        }
        return batch;
    }
}
