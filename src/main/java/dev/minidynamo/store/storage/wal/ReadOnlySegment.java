package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A segment that is read without being repaired. The caller opens and closes its file. */
public final class ReadOnlySegment {

    /** Bytes of a segment that are no intact records. */
    public record Flaw(Kind kind, long position, long bytes) {

        public enum Kind {
            /** The half-written end of the log, which was never synced. */
            TORN,
            DAMAGED,
            /** Damage that the node has already reported, and recorded in its manifest. */
            SKIPPED
        }
    }

    private final String path;
    private final SegmentHeader header;
    private final List<SegmentManifest.Gap> knownGaps;
    private final LogPosition durable;
    private final @Nullable LogPosition sealedEnd;

    /** For the last three parameters, see {@link SegmentScanner}. */
    ReadOnlySegment(
            String path,
            SegmentHeader header,
            List<SegmentManifest.Gap> knownGaps,
            LogPosition durable,
            @Nullable LogPosition sealedEnd) {
        this.path = path;
        this.header = header;
        this.knownGaps = knownGaps;
        this.durable = durable;
        this.sealedEnd = sealedEnd;
    }

    public String path() {
        return path;
    }

    /**
     * Passes all intact records to {@code replay}. Returns false if damaged ones were skipped. A
     * torn tail is no damage, nor is a gap that the node has already reported.
     */
    public boolean scan(DiskFile file, LogOpenRequest.Replay replay) throws IOException {
        SegmentScanner scanner = new SegmentScanner(header, file, replay, knownGaps);
        LogPosition from = header.start();
        if (sealedEnd == null && durable.segment() == header.segment()) {
            // A node skips the rest of a damaged batch, because its peers have it. Scanning the
            // synced part like a sealed segment saves these records.
            from = scanner.scan(from, durable, durable).end();
        }
        SegmentScanner.Result result = scanner.scan(from, durable, sealedEnd);
        // At the end of a log, what was overwritten or cannot be read looks like unused space.
        boolean endIsKnown =
                sealedEnd != null || (result.whole() && header.equals(SegmentFiles.header(file)));
        return endIsKnown && result.damage().isEmpty();
    }

    /**
     * Passes all intact records to {@code replay}, and returns the other parts of the segment in
     * their order.
     *
     * @param growing whether a node may be appending to the log. Its last segment then ends at the
     *     first incomplete record after the synced part, even if later records appear meanwhile
     */
    public List<Flaw> list(DiskFile file, boolean growing, LogOpenRequest.Replay replay)
            throws IOException {
        SegmentScanner scanner = new SegmentScanner(header, file, replay, knownGaps);
        LogPosition synced = durable.segment() == header.segment() ? durable : header.start();
        SegmentScanner.Result result =
                scanner.scan(header.start(), durable, sealedEnd == null ? synced : sealedEnd);
        List<Flaw> flaws = new ArrayList<>();
        if (sealedEnd == null && !growing) {
            result = scanner.scan(result.end(), durable, null);
            long end = result.end().offset();
            long usedEnd = FileChunk.usedEnd(file, end);
            if (usedEnd > end) {
                flaws.add(flaw(result.whole() ? Flaw.Kind.TORN : Flaw.Kind.DAMAGED, end, usedEnd));
            }
        }
        if (!header.equals(SegmentFiles.header(file))) {
            flaws.add(flaw(Flaw.Kind.DAMAGED, 0, SegmentHeader.BYTES));
        }
        for (RecoveryResult.Damage damage : result.damage()) {
            flaws.add(flaw(Flaw.Kind.DAMAGED, damage.fromOffset(), damage.toOffset()));
        }
        for (SegmentManifest.Gap gap : knownGaps) {
            if (gap.segment() == header.segment() && gap.toOffset() > gap.fromOffset()) {
                flaws.add(flaw(Flaw.Kind.SKIPPED, gap.fromOffset(), gap.toOffset()));
            }
        }
        flaws.sort(Comparator.comparingLong(Flaw::position));
        return flaws;
    }

    private Flaw flaw(Flaw.Kind kind, long fromOffset, long toOffset) {
        return new Flaw(
                kind, LogPosition.position(header.segment(), fromOffset), toOffset - fromOffset);
    }

    /** Returns the payload of a record that {@link #scan} has found; null if it is damaged. */
    public @Nullable ByteBuffer read(DiskFile file, long position, int frameBytes) {
        return new SegmentReader(header, file).read(position, frameBytes, null);
    }
}
