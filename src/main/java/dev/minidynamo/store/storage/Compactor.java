package dev.minidynamo.store.storage;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.store.storage.index.IndexBucket.Slot;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.KeyIndex.Place;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.DiskSpaceReserve;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.store.storage.wal.SegmentedLog;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies the records that are still needed out of the oldest segment, then deletes the segment.
 *
 * <p>The oldest segment always comes first, because a tombstone lies in the log after all values
 * that it hides. Example: a value is in segment 3. Its tombstone, which is no longer needed, is in
 * segment 5. If segment 5 were deleted first, the next start would find the value in segment 3 and
 * bring it back. To begin with the emptiest segment would copy less, but would not be safe.
 *
 * <p>A record is copied only while the index still points at it and no other record of its key is
 * waiting or being written. So the records of a key stay in the order of their versions.
 */
final class Compactor {

    /** The copies share batches with clients' writes, so only this much is queued at a time. */
    private static final int CHUNK_BYTES = 256 << 10;

    /** Keeps each step short, even if few entries are in the segment. */
    private static final int LEAVES_PER_STEP = 2048;

    /** A lower share would save disk space, but copy the live records more often. */
    private static final double MAX_DEAD_SHARE = 0.4;

    /** On a disk that is nearly full, the space is worth more copying. */
    private static final double MAX_DEAD_SHARE_NEARLY_FULL = 0.1;

    private static final String DISK_FULL = "Compaction stopped because the disk is full.";

    private final SegmentedLog log;
    private final KeyIndex index;
    private final CellRecord.Format format;
    private final CellReader reader;
    private final CellWriter writer;
    private final DiskSpaceReserve reserve;
    private final Scheduler scheduler;
    private final Clock clock;
    private final List<Consumer<String>> waiting = new ArrayList<>();
    private boolean running;

    /** Whether all segments are compacted, even those with few dead records. */
    private boolean allSegments;

    /** The last segment to compact in this pass. Later segments have to wait for the next one. */
    private long lastSegment;

    private long segment;
    private int leaf;
    private @Nullable String refusal;

    /** The bytes that were copied out of the oldest segment, and are in the log twice for now. */
    private long duplicatedBytes;

    /** The size of the log at which deletes have to wait; set by the first one on a full disk. */
    private @Nullable Long deleteLimitBytes;

    private long segmentsDone;
    private long movedBytes;
    private long freedBytes;
    private long lastAtMillis;
    private String lastOutcome = "";

    Compactor(
            SegmentedLog log,
            KeyIndex index,
            CellRecord.Format format,
            CellReader reader,
            CellWriter writer,
            DiskSpaceReserve reserve,
            Scheduler scheduler,
            Clock clock) {
        this.log = log;
        this.index = index;
        this.format = format;
        this.reader = reader;
        this.writer = writer;
        this.reserve = reserve;
        this.scheduler = scheduler;
        this.clock = clock;
    }

    StoreStatus.Compaction status() {
        return new StoreStatus.Compaction(
                running, lastAtMillis, segmentsDone, movedBytes, freedBytes, lastOutcome);
    }

    /**
     * Starts a compaction if too much of the log is no longer needed, and one of these is true: the
     * log has at least {@code fromBytes}, the disk is full, or no record in the log is needed.
     */
    void runIfNeeded(long fromBytes) {
        if (!reserve.isShort()) {
            deleteLimitBytes = null;
        }
        boolean worthIt = log.bytes() >= fromBytes || log.isSpaceShort() || index.size() == 0;
        if (!running && !log.isClosed() && worthIt && hasTooManyDeadBytes()) {
            start(false);
        }
    }

    private boolean hasTooManyDeadBytes() {
        return isWorthCompacting(log.recordBytes() - index.liveBytes());
    }

    private boolean isWorthCompacting(long deadBytes) {
        double share = reserve.isNearlyFull() ? MAX_DEAD_SHARE_NEARLY_FULL : MAX_DEAD_SHARE;
        return deadBytes > share * log.recordBytes()
                || (reserve.isShort() && deadBytes > (isAtDeleteLimit() ? 0 : reserve.bytes() / 8));
    }

    /**
     * Decides whether a delete may use the reserve. Deletes get half of what the copy of a segment
     * leaves, because the oldest segment may be all live, and a compaction that cannot copy it
     * never reaches what they have freed. If no segment fits anyway, only deletes can help.
     */
    boolean admitDelete() {
        if (!reserve.isShort()) {
            deleteLimitBytes = null;
        } else if (deleteLimitBytes == null) {
            long spare = reserve.bytesBesidesASegment();
            deleteLimitBytes =
                    spare > 0 ? log.bytes() - duplicatedBytes + spare / 2 : Long.MAX_VALUE;
        }
        return !isAtDeleteLimit();
    }

    private boolean isAtDeleteLimit() {
        return deleteLimitBytes != null
                && log.bytes() - duplicatedBytes + writer.queuedBytes() >= deleteLimitBytes;
    }

    /** Whether a full disk would get room by compaction, if so many more bytes were not needed. */
    boolean wouldMakeRoom(long removedBytes) {
        long liveBytes = index.liveBytes() - removedBytes;
        long deadBytes = log.recordBytes() - liveBytes;
        return deadBytes >= reserve.missingBytes()
                && isWorthCompacting(deadBytes)
                && reserve.mayCopy(Math.min(liveBytes, index.liveBytesIn(log.firstSegment())));
    }

    void runAll(Consumer<String> done) {
        waiting.add(done);
        start(true);
    }

    private void start(boolean everySegment) {
        allSegments = everySegment;
        lastSegment = log.end().segment();
        if (!running) {
            running = true;
            nextSegment();
        }
    }

    private void nextSegment() {
        if (log.isClosed()) {
            return;
        }
        segment = log.firstSegment();
        leaf = 0;
        refusal = null;
        if (segment > lastSegment || !(allSegments || hasTooManyDeadBytes())) {
            end("Compacted the log to " + (log.recordBytes() + 1023) / 1024 + " KiB.");
        } else if (segment < log.end().segment()) {
            copyNextChunk();
        } else {
            log.rotate(() -> {
                if (segment < log.end().segment()) {
                    copyNextChunk();
                } else {
                    end(log.isSpaceShort() ? DISK_FULL : "There is nothing to compact.");
                }
            });
        }
    }

    /**
     * Copies the records that the next few leaves of the index still need from the segment. Other
     * tasks can run on the event loop before the next step.
     */
    private void copyNextChunk() {
        if (log.isClosed()) {
            return;
        }
        if (refusal != null) {
            end(refusal);
            return;
        }
        long liveBytes = index.liveBytesIn(segment);
        if (liveBytes == 0) {
            deleteSegment();
            return;
        }
        if (!reserve.mayCopy(liveBytes)) {
            end(DISK_FULL);
            return;
        }
        List<Place> chunk = new ArrayList<>();
        int bytes = 0;
        int to = Math.min(leaf + LEAVES_PER_STEP, KeyIndex.LEAVES);
        for (; leaf < to && bytes < CHUNK_BYTES; leaf = index.nextLeaf(leaf + 1)) {
            for (Slot slot : index.slots(leaf)) {
                if (LogPosition.segmentOf(slot.position()) == segment) {
                    chunk.add(Place.of(slot));
                    bytes += slot.frameBytes();
                }
            }
        }
        boolean onceMore = leaf == KeyIndex.LEAVES; // for keys that were being written
        leaf = onceMore ? 0 : leaf;
        if (chunk.isEmpty()) {
            scheduler.after(onceMore ? 1 : 0, this::copyNextChunk);
            return;
        }
        chunk.sort(Comparator.comparingLong(Place::position));
        reader.readRecords(chunk, payloads -> append(chunk, payloads));
    }

    private void append(List<Place> chunk, List<@Nullable ByteBuffer> payloads) {

        Runnable oneEnded =
                Scheduler.countdown(chunk.size(), () -> scheduler.execute(this::copyNextChunk));
        for (int i = 0; i < chunk.size(); i++) {
            append(chunk.get(i), payloads.get(i), oneEnded);
        }
    }

    private void append(Place place, @Nullable ByteBuffer payload, Runnable ended) {
        Slot slot = index.find(place);
        byte[] bytes =
                slot == null || payload == null
                        ? new byte[0]
                        : SiblingsCodec.bytes(payload, payload.remaining());
        List<CellRecord> records = format.readKnown(ByteBuffer.wrap(bytes));
        if (slot != null && records.isEmpty()) {
            reader.reportDamage(slot);
        }
        if (records.isEmpty() || writer.isBusy(records.getFirst().key())) {
            ended.run();
            return;
        }
        log.append(
                bytes,
                /* urgent= */ true,
                (position, frameBytes) -> {
                    Slot current = index.find(place);
                    if (current != null) {
                        index.move(current, position, frameBytes);
                        movedBytes += frameBytes;
                        duplicatedBytes += frameBytes;
                    }
                    ended.run();
                },
                (diskFull, why) -> {
                    refusal = diskFull ? DISK_FULL : "Compaction stopped because " + why + ".";
                    ended.run();
                });
    }

    private void deleteSegment() {
        long before = log.bytes();
        log.dropBefore(
                segment + 1,
                dropped -> {
                    if (dropped == 0) {
                        end(DISK_FULL);
                        return;
                    }
                    segmentsDone += dropped;
                    duplicatedBytes = 0;
                    freedBytes += Math.max(0, before - log.bytes());
                    nextSegment();
                });
    }

    private void end(String outcome) {
        running = false;
        lastAtMillis = clock.wallMillis();
        lastOutcome = outcome;
        List<Consumer<String>> callbacks = List.copyOf(waiting);
        waiting.clear();
        callbacks.forEach(listener -> listener.accept(outcome));
    }
}
