package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A segment that is read without being repaired. The caller opens and closes its file. */
public final class ReadOnlySegment {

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

    /** Returns the payload of a record that {@link #scan} has found; null if it is damaged. */
    public @Nullable ByteBuffer read(DiskFile file, long position, int frameBytes) {
        return new SegmentReader(header, file).read(position, frameBytes, null);
    }
}
