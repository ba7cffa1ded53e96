package dev.minidynamo.store.storage.wal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** Builds the {@link LogSpaceMap} of a log from the places of its live records. */
public final class LogSpaceMapBuilder {

    private final SegmentedLog log;
    private final long bytes;
    private final long sliceBytes;
    private final List<Long> liveBytes;

    /** The offset of the first record of each segment. */
    private final TreeMap<Long, Long> starts = new TreeMap<>();

    public LogSpaceMapBuilder(SegmentedLog log) {
        this.log = log;
        long offset = 0;
        for (SegmentManifest.Segment segment : log.manifest().segments()) {
            starts.put(segment.id(), offset);
            long size = segment.sealed() ? segment.bytes() : log.end().offset();
            offset += Math.max(0, size - SegmentHeader.BYTES);
        }
        long slice = LogSpaceMap.MIN_SLICE_BYTES;
        while (slice * LogSpaceMap.MAX_SLICES < offset) {
            slice *= 2;
        }
        this.bytes = offset;
        this.sliceBytes = slice;
        this.liveBytes =
                new ArrayList<>(Collections.nCopies((int) ((offset + slice - 1) / slice), 0L));
    }

    /** Adds a live record at its {@link LogPosition#position}. */
    public void addRecord(long position, int frameBytes) {
        long from = offsetOf(position);
        spread(from, Math.min(bytes, from + frameBytes), frameBytes);
    }

    /** Adds the live bytes of each segment, as if they were spread evenly over it. */
    public void addSegments(LongUnaryOperator liveBytesOfSegment) {
        starts.forEach((segment, from) -> {
            Long next = starts.higherKey(segment);
            long to = next == null ? bytes : starts.getOrDefault(next, bytes);
            spread(from, to, Math.min(to - from, liveBytesOfSegment.applyAsLong(segment)));
        });
    }

    private void spread(long from, long to, long live) {
        for (long at = from; at < to; ) {
            int slice = (int) (at / sliceBytes);
            long end = Math.min(to, (slice + 1) * sliceBytes);
            liveBytes.set(slice, liveBytes.get(slice) + live * (end - at) / (to - from));
            at = end;
        }
    }

    /** Returns 0 for a position in a segment that compaction has deleted. */
    private long offsetOf(long position) {
        Long start = starts.get(LogPosition.segmentOf(position));
        long inSegment = Math.max(0, LogPosition.offsetOf(position) - SegmentHeader.BYTES);
        return start == null ? 0 : Math.min(bytes, start + inSegment);
    }

    /**
     * Returns the layout.
     *
     * @param snapshot the point up to which a snapshot covers the log, or {@link LogPosition#START}
     */
    public LogSpaceMap build(LogPosition snapshot, long liveRecords) {
        long end = log.end().sequence();
        long records = end - log.manifest().segments().getFirst().baseSequence();
        return new LogSpaceMap(
                bytes,
                records,
                liveRecords,
                offsetOf(log.durable().position()),
                end - log.durable().sequence(),
                snapshot.equals(LogPosition.START) ? null : offsetOf(snapshot.position()),
                Math.max(0, Math.min(records, end - snapshot.sequence())),
                sliceBytes,
                List.copyOf(liveBytes));
    }
}
