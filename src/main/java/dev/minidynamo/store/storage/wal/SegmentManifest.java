package dev.minidynamo.store.storage.wal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The list of a log's segments, replaced atomically whenever one is begun or dropped.
 *
 * @param gaps damage that was already found and reported
 */
record SegmentManifest(long identity, List<Segment> segments, List<Gap> gaps) {

    static final int MAGIC = 0x4d444d46; // MDMF

    /** The value of {@link Segment#bytes} for the segment that is being written. */
    static final long GROWING = -1;

    record Segment(long id, long baseSequence, long bytes) {

        boolean sealed() {
            return bytes != GROWING;
        }
    }

    /** A damaged range of a segment, and the sequence number of the record after it. */
    record Gap(long segment, long fromOffset, long toOffset, long nextSequence) {

        /** Whether this gap stands for a missing file of that segment. */
        boolean isWhole(long id) {
            return segment == id && fromOffset == 0;
        }
    }

    SegmentManifest {
        segments = List.copyOf(segments);
        gaps = List.copyOf(gaps);
    }

    long firstId() {
        return segments.getFirst().id;
    }

    Segment last() {
        return segments.getLast();
    }

    long sealedBytes() {
        return segments.stream().filter(Segment::sealed).mapToLong(Segment::bytes).sum();
    }

    SegmentHeader header(Segment segment) {
        return new SegmentHeader(identity, segment.id, segment.baseSequence);
    }

    /** Returns the manifest after its last segment is sealed at {@code end} and the next begun. */
    SegmentManifest rotated(LogPosition end) {
        List<Segment> list = new ArrayList<>(segments);
        Segment last = list.removeLast();
        list.add(new Segment(last.id, last.baseSequence, end.offset()));
        list.add(new Segment(last.id + 1, end.sequence(), GROWING));
        return new SegmentManifest(identity, list, gaps);
    }

    SegmentManifest without(long segment) {
        return new SegmentManifest(
                identity,
                segments.stream().filter(s -> s.id >= segment).toList(),
                gaps.stream().filter(g -> g.segment >= segment).toList());
    }

    SegmentManifest withGaps(List<Gap> more) {
        List<Gap> list = new ArrayList<>(gaps);
        list.addAll(more);
        return new SegmentManifest(identity, segments, list);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(16 + 24 * segments.size() + 32 * gaps.size());
        out.putLong(identity).putInt(segments.size()).putInt(gaps.size());
        for (Segment s : segments) {
            out.putLong(s.id).putLong(s.baseSequence).putLong(s.bytes);
        }
        for (Gap g : gaps) {
            out.putLong(g.segment).putLong(g.fromOffset).putLong(g.toOffset);
            out.putLong(g.nextSequence);
        }
        return out.array();
    }

    /**
     * Decodes the contents of a file; returns null if they are damaged.
     *
     * @throws IOException if the file has a later format than {@code version}
     */
    static @Nullable SegmentManifest decode(
            String path, ChecksummedFile.Contents contents, int version) throws IOException {
        if (contents.version() > version) {
            throw new IOException(
                    path
                            + " has format version "
                            + contents.version()
                            + "; this program knows version "
                            + version);
        }
        return decode(contents.body());
    }

    static @Nullable SegmentManifest decode(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        List<Segment> segments = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>();
        try {
            long identity = in.getLong();
            int segmentCount = in.getInt();
            int gapCount = in.getInt();
            long before = 0;
            for (int left = segmentCount; left > 0; left--) {
                Segment segment = new Segment(in.getLong(), in.getLong(), in.getLong());
                if (segment.id <= before || segment.sealed() == (left == 1)) {
                    return null;
                }
                before = segment.id;
                segments.add(segment);
            }
            for (int left = gapCount; left > 0; left--) {
                gaps.add(new Gap(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
            }
            boolean whole = !segments.isEmpty() && !in.hasRemaining();
            return whole ? new SegmentManifest(identity, segments, gaps) : null;
        } catch (BufferUnderflowException cutOff) {
            return null;
        }
    }
}
