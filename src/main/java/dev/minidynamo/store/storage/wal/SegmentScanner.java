package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.wal.RecordFrame.Head;
import dev.minidynamo.store.storage.wal.RecoveryResult.Damage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one segment from a known point to its end, and decides what to do about bad records.
 *
 * <p>After a bad record, the scanner looks for a later intact one. A sealed segment was synced
 * completely before the next one was begun, so a bad record in it is damage. In the last segment, a
 * bad record is damage only if it is known to have been synced. This is known from the watermark of
 * a later record ({@link RecordFrame}), or from the durable point that the node keeps on disk
 * ({@link LogOpenRequest}). Otherwise a crash interrupted the write, and the log ends there.
 */
final class SegmentScanner {

    private final long segment;
    private final DiskFile file;
    private final long fileEnd;
    private final LogOpenRequest.Replay replay;
    private final List<SegmentManifest.Gap> knownGaps;
    private final RecordFrame frames;
    private final List<Damage> damage = new ArrayList<>();
    private long records;
    private long at;
    private long next;
    private FileChunk chunk = new FileChunk(0, new byte[0], true);
    private boolean whole = true;

    record Result(LogPosition end, long records, List<Damage> damage, boolean whole) {}

    SegmentScanner(
            SegmentHeader header,
            DiskFile file,
            LogOpenRequest.Replay replay,
            List<SegmentManifest.Gap> knownGaps)
            throws IOException {
        this.segment = header.segment();
        this.frames = new RecordFrame(header);
        this.file = file;
        this.fileEnd = file.size();
        this.replay = replay;
        this.knownGaps = knownGaps;
    }

    /**
     * @param durable a point up to which the log is known to have been durable
     * @param sealedEnd the point at which a sealed segment ends; null for the last segment, which
     *     is not sealed
     */
    Result scan(LogPosition from, LogPosition durable, @Nullable LogPosition sealedEnd) {
        at = from.offset();
        next = from.sequence();
        do {
            readRecords();
        } while (skipKnownGap() || skipDamage(durable, sealedEnd));
        return new Result(new LogPosition(segment, at, next), records, damage, whole);
    }

    /**
     * Returns {@code length} bytes from an offset of the file, or fewer if the file ends before.
     */
    private ByteBuffer bytes(long offset, int length) {
        if (offset < chunk.start() || Math.min(offset + length, fileEnd) > chunk.end()) {
            long to = Math.min(offset + Math.max(length, FileChunk.STEP), fileEnd);
            chunk = FileChunk.read(file, offset, to);
            whole &= chunk.whole();
        }
        return chunk.at(offset, length);
    }

    private void readRecords() {
        for (Head head = parse(at); head != null && head.sequence() == next; head = parse(at)) {
            ByteBuffer payload = bytes(at, head.frameBytes());
            payload.position(payload.position() + head.bytes());
            replay.record(LogPosition.position(segment, at), head.frameBytes(), payload);
            at += head.frameBytes();
            next++;
            records++;
        }
    }

    /**
     * Returns what may be the head of a record, without verifying the checksum; null if no record
     * can begin there.
     */
    private @Nullable Head peek(long offset) {
        Head head = frames.readHead(bytes(offset, RecordFrame.MAX_OVERHEAD));
        return head == null || offset + head.frameBytes() > fileEnd ? null : head;
    }

    private @Nullable Head parse(long offset) {
        Head head = peek(offset);
        return head != null && frames.isIntact(bytes(offset, head.frameBytes()), offset)
                ? head
                : null;
    }

    private boolean skipKnownGap() {
        for (SegmentManifest.Gap gap : knownGaps) {
            boolean here = gap.segment() == segment && gap.fromOffset() == at;
            if (here && (gap.toOffset() > at || gap.nextSequence() > next)) {
                at = gap.toOffset();
                next = gap.nextSequence();
                return true;
            }
        }
        return false;
    }

    /** Skips damaged bytes; returns false if no record follows them. */
    private boolean skipDamage(LogPosition durable, @Nullable LogPosition sealedEnd) {
        if (sealedEnd != null && at >= sealedEnd.offset() && next >= sealedEnd.sequence()) {
            return false;
        }
        LogPosition found = findNextIntact(sealedEnd != null);
        if (found == null) {
            boolean missing = durable.segment() == segment && durable.sequence() > next;
            found = sealedEnd == null && missing ? durable : sealedEnd;
        }
        if (found == null) {
            return false;
        }
        long to = Math.max(found.offset(), at);
        String why = "records do not pass their checksum";
        damage.add(new Damage(segment, at, to, next, found.sequence(), why, ""));
        at = to;
        next = found.sequence();
        return !found.equals(sealedEnd);
    }

    /**
     * Returns the point at which the next intact record begins, if the bad record before it is
     * known to have been synced; otherwise null. Each record says up to which record the log was
     * synced when it was written, so the intact record or a later one can show this.
     *
     * @param durableAnyway whether all records are known to have been synced, because the segment
     *     is sealed
     */
    private @Nullable LogPosition findNextIntact(boolean durableAnyway) {
        LogPosition first = null;
        for (long offset = at + 1; offset < fileEnd; offset++) {
            Head head = peek(offset);
            if (head == null
                    || head.sequence() < next
                    || head.sequence() - next > offset - at
                    || parse(offset) == null) {
                continue;
            }
            if (first == null) {
                first = new LogPosition(segment, offset, head.sequence());
            }
            if (durableAnyway || head.watermark() > next) {
                return first;
            }
            offset += head.frameBytes() - 1;
        }
        return null;
    }
}
