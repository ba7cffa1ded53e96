package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.RecoveryResult.Damage;
import dev.minidynamo.store.storage.wal.RecoveryResult.Torn;
import dev.minidynamo.store.storage.wal.SegmentManifest.Segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads a log: finds its segments, replays them, cuts a torn tail and reports damage. */
final class LogRecovery {

    private final NodeEnvironment environment;
    private final DiskSpaceReserve reserve;
    private final LogOptions options;
    private final LogOpenRequest request;
    private final LogOpenRequest.Replay replay;
    private final SegmentFiles files;
    private final DamageQuarantine quarantine;
    private final Map<Long, SegmentReader> readers = new TreeMap<>();
    private final List<Torn> torn = new ArrayList<>();
    private final List<Damage> damage = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final SegmentManifest manifest;
    private long records;
    private long bytes;
    private LogPosition end = LogPosition.START;
    private LogPosition from;

    record RecoveredLog(
            SegmentManifest manifest,
            Map<Long, SegmentReader> readers,
            DiskFile active,
            LogPosition end,
            LogPosition durable,
            UnsyncedTail unsynced,
            long allocated,
            RecoveryResult recovery) {}

    LogRecovery(
            NodeEnvironment environment,
            DiskSpaceReserve reserve,
            LogOptions options,
            LogOpenRequest request,
            LogOpenRequest.Replay replay)
            throws IOException {
        this.environment = environment;
        this.reserve = reserve;
        this.options = options;
        this.request = request;
        this.replay = replay;
        this.from = request.from();
        this.files = new SegmentFiles(environment.disk(), options.directory());
        this.quarantine = new DamageQuarantine(environment.disk());
        this.manifest = new LogSegmentFinder(environment, options, damage, notes).find();
    }

    /**
     * Checks all segments, replays the records from the requested point on, and cuts off a torn
     * tail.
     */
    RecoveredLog recover() throws IOException {
        Segment last = manifest.last();
        if (from.segment() > last.id()) {
            String why = "the log ends before the point from which it should be replayed";
            damage.add(new Damage(last.id(), 0, 0, 0, 0, why, ""));
            from = LogPosition.START;
        }
        int total = manifest.segments().size();
        for (int i = 0; i < total; i++) {
            Segment segment = manifest.segments().get(i);
            LogPosition sealedEnd =
                    segment.equals(last)
                            ? null
                            : new LogPosition(
                                    segment.id(),
                                    segment.bytes(),
                                    manifest.segments().get(i + 1).baseSequence());
            scan(segment, sealedEnd);
            if (total > 1) {
                request.progress()
                        .accept(
                                "Replayed "
                                        + (i + 1)
                                        + " of "
                                        + total
                                        + " log segments, "
                                        + records
                                        + " records.");
            }
        }
        return finish();
    }

    /**
     * @param sealedEnd where the segment ends, according to the manifest; null for the last
     *     segment, whose end is not known yet
     */
    private void scan(Segment segment, @Nullable LogPosition sealedEnd) throws IOException {
        if (!environment.disk().exists(files.path(segment.id()))
                && !replaceLost(segment, sealedEnd)) {
            return;
        }
        SegmentHeader header = manifest.header(segment);
        DiskFile file = files.open(segment.id());
        readers.put(segment.id(), new SegmentReader(header, file));
        checkLength(file, segment, SegmentHeader.BYTES);
        checkHeader(file, segment);
        if (segment.id() < from.segment()) {
            checkLength(file, segment, segment.bytes());
        } else if (segment.id() == from.segment()) {
            checkLength(file, segment, from.offset());
            replay(file, header, from, sealedEnd);
        } else {
            replay(file, header, header.start(), sealedEnd);
        }
    }

    private void replay(
            DiskFile file, SegmentHeader header, LogPosition begin, @Nullable LogPosition sealedEnd)
            throws IOException {
        SegmentScanner.Result result =
                new SegmentScanner(header, file, replay, manifest.gaps())
                        .scan(begin, request.durable(), sealedEnd);
        records += result.records();
        bytes += result.end().offset() - begin.offset();
        end = result.end();
        for (Damage found : result.damage()) {
            long to = Math.min(found.toOffset(), file.size());
            damage.add(found.keptAs(quarantineRange(file, found.fromOffset(), to, "damaged")));
        }
        if (!result.whole() && sealedEnd == null) {
            // Bytes that cannot be read are treated as zeros. At the end of the log, they look like
            // space that was never used, although they may be records.
            long at = end.offset();
            String why = "some of it cannot be read";
            damage.add(new Damage(header.segment(), at, at, 0, 0, why, ""));
        }
    }

    /**
     * Copies a range of a file into the quarantine. The file must be the segment that was replayed
     * last, because the copy is named after this segment.
     */
    private String quarantineRange(DiskFile file, long from, long to, String kind)
            throws IOException {
        String log = options.directory().replace('/', '-');
        String name =
                log + "-" + end.segment() + "-" + from + "-" + environment.clock().wallMillis();
        return quarantine.copyRange(file, from, to, name + "." + kind);
    }

    /**
     * Reports a segment whose file is missing. If it is the last segment of the log, creates an
     * empty one in its place and returns true.
     */
    private boolean replaceLost(Segment segment, @Nullable LogPosition sealedEnd)
            throws IOException {
        boolean known = manifest.gaps().stream().anyMatch(gap -> gap.isWhole(segment.id()));
        LogPosition until = sealedEnd == null ? manifest.header(segment).start() : sealedEnd;
        if (!known) {
            long base = segment.baseSequence();
            String why = "the file is missing";
            damage.add(
                    new Damage(segment.id(), 0, until.offset(), base, until.sequence(), why, ""));
        }
        if (sealedEnd == null) {
            files.create(manifest.header(segment)).close();
        }
        return sealedEnd == null;
    }

    private void checkHeader(DiskFile file, Segment segment) throws IOException {
        SegmentHeader expected = manifest.header(segment);
        if (expected.equals(SegmentFiles.header(file))) {
            return;
        }
        notes.add(
                "The header of "
                        + files.path(segment.id())
                        + " was damaged and has been written again from the manifest.");
        if (segment.equals(manifest.last())) {
            // What damaged the header may also have turned records into zeros, which look like
            // unused space.
            report(segment, 1, SegmentHeader.BYTES, "the header does not pass its checksum");
        }
        file.write(0, ByteBuffer.wrap(expected.encode()));
        file.sync();
    }

    private void checkLength(DiskFile file, Segment segment, long expected) throws IOException {
        if (file.size() < expected) {
            report(segment, file.size(), expected, "the file is shorter than it was");
        }
    }

    private void report(Segment segment, long from, long to, String why) {
        long base = segment.baseSequence();
        damage.add(new Damage(segment.id(), from, to, base, base, why, ""));
    }

    private RecoveredLog finish() throws IOException {
        SegmentReader last = readers.get(manifest.last().id());
        DiskFile active = Objects.requireNonNull(last, "the last segment is open").file();
        long allocated = cutTail(active);
        LogPosition known =
                request.durable().segment() == end.segment()
                        ? request.durable()
                        : manifest.header(manifest.last()).start();
        UnsyncedTail unsynced =
                options.sync() instanceof SyncMode.Os
                        ? new UnsyncedTail()
                        : UnsyncedTail.read(active, known.offset(), end.offset());
        boolean synced = syncAgain(active, known.offset(), unsynced);
        LogPosition durable = synced || known.offset() >= end.offset() ? end : known;
        RecoveryResult recovery = new RecoveryResult(records, bytes, torn, damage, notes);
        return new RecoveredLog(
                manifest, readers, active, end, durable, unsynced, allocated, recovery);
    }

    /**
     * Writes the last records again and syncs them. If the disk is too full for this, deletes the
     * {@link DiskSpaceReserve} and tries again. If the sync still fails, {@code unsynced} keeps its
     * records for the next one, and the result is false.
     */
    private boolean syncAgain(DiskFile active, long from, UnsyncedTail unsynced)
            throws IOException {
        boolean diskFull = false;
        try {
            writeAgain(active, from, end.offset(), FileChunk.STEP);
        } catch (DiskFullException full) {
            diskFull = true; // What the last process wrote has its space, and can still be synced.
        }
        boolean synced = true;
        try {
            unsynced.sync(active);
        } catch (DiskFullException full) {
            synced = false;
        }
        if ((diskFull || !synced) && reserve.release()) {
            return syncAgain(active, from, unsynced) || synced;
        }
        return synced;
    }

    /**
     * Writes the replayed part of the last segment again, in the same place.
     *
     * <p>After a failed sync, the operating system may still return records from its cache that are
     * not on the device. It considers their pages clean, so it will never write them ("fsyncgate",
     * 2018; Rebello et al., USENIX ATC 2020). Once a page has been written again, the next sync
     * includes it. A page that cannot be read is left as it is.
     */
    private static void writeAgain(DiskFile file, long from, long to, int step) throws IOException {
        for (long at = from; at < to; at += step) {
            ByteBuffer copy = ByteBuffer.allocate((int) Math.min(step, to - at));
            try {
                file.read(at, copy);
            } catch (IOException unreadable) {
                if (step > FileChunk.PAGE) {
                    writeAgain(file, at, at + copy.capacity(), FileChunk.PAGE);
                }
                continue;
            }
            file.write(at, copy.flip());
        }
    }

    /**
     * Cuts off a torn tail after the last record, and keeps a copy of it. Returns the offset up to
     * which records can be written without extending the file.
     */
    private long cutTail(DiskFile file) throws IOException {
        long dirtyEnd = FileChunk.usedEnd(file, end.offset());
        if (dirtyEnd <= end.offset()) {
            return Math.max(file.size(), end.offset());
        }
        String copy = quarantineRange(file, end.offset(), dirtyEnd, "torn");
        torn.add(new Torn(end.segment(), end.offset(), dirtyEnd - end.offset(), copy));
        file.truncate(end.offset());
        return end.offset();
    }
}
