package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.storage.wal.SegmentManifest.Segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the segments of a log without opening it for writing. It finds the same ones as {@link
 * LogSegmentFinder}, but repairs nothing.
 */
public final class ReadOnlyLog {

    private final Disk disk;
    private final SegmentFiles files;
    private final ChecksummedFile manifestFile;
    private final Consumer<String> onDamage;

    /**
     * @param onDamage gets a phrase for each file that is missing or cannot be used. The phrase
     *     begins with the path of the file.
     */
    public ReadOnlyLog(Disk disk, String directory, Consumer<String> onDamage) {
        this.disk = disk;
        this.files = new SegmentFiles(disk, directory);
        this.manifestFile = new ChecksummedFile(disk, directory, "manifest", SegmentManifest.MAGIC);
        this.onDamage = onDamage;
    }

    /** Whether a directory has a file of a log. */
    public static boolean isIn(Disk disk, String directory) throws IOException {
        return disk.list(directory).stream()
                .anyMatch(name -> name.equals("manifest") || SegmentFiles.segmentOf(name) > 0);
    }

    /**
     * Returns the segments in the order of the log.
     *
     * @param version the latest format version that the caller can read
     * @param durable a point up to which the log is known to have been synced
     * @throws IOException if the log has a later version, or its directory cannot be read
     */
    public List<ReadOnlySegment> segments(int version, LogPosition durable) throws IOException {
        SegmentManifest manifest = readManifest(version);
        List<Segment> all = new ArrayList<>(manifest == null ? List.of() : manifest.segments());
        Long identity = manifest == null ? null : manifest.identity();
        // A log that was copied while it grew has segments that its manifest does not list yet.
        for (String name : disk.list(files.directory())) {
            long id = SegmentFiles.segmentOf(name);
            SegmentHeader header =
                    id > (all.isEmpty() ? 0 : all.getLast().id()) ? unlisted(id, identity) : null;
            if (header != null) {
                identity = header.identity();
                all.add(new Segment(id, header.baseSequence(), SegmentManifest.GROWING));
            }
        }
        if (manifest == null && (!all.isEmpty() || disk.exists(manifestFile.path()))) {
            onDamage.accept(manifestFile.path() + " is missing or damaged");
        }
        if (durable.segment() > (all.isEmpty() ? 0 : all.getLast().id())) {
            onDamage.accept(files.path(durable.segment()) + " is missing");
        }
        List<SegmentManifest.Gap> gaps = manifest == null ? List.of() : manifest.gaps();
        return identity == null ? List.of() : present(identity, all, gaps, durable);
    }

    private @Nullable SegmentManifest readManifest(int version) throws IOException {
        try {
            ChecksummedFile.Contents contents = manifestFile.read();
            return contents == null
                    ? null
                    : SegmentManifest.decode(manifestFile.path(), contents, version);
        } catch (ChecksummedFile.DamagedException damaged) {
            return null;
        }
    }

    /** Returns the header of a segment if it has records of this log; otherwise null. */
    private @Nullable SegmentHeader unlisted(long id, @Nullable Long identity) throws IOException {
        try (DiskFile file = files.open(id)) {
            if (FileChunk.usedEnd(file, SegmentHeader.BYTES) <= SegmentHeader.BYTES) {
                return null;
            }
            SegmentHeader header = SegmentFiles.header(file);
            if (header != null
                    && header.segment() == id
                    && (identity == null || identity == header.identity())) {
                return header;
            }
            onDamage.accept(files.path(id) + " is damaged, or belongs to another log");
            return null;
        }
    }

    private List<ReadOnlySegment> present(
            long identity, List<Segment> all, List<SegmentManifest.Gap> gaps, LogPosition durable)
            throws IOException {
        List<ReadOnlySegment> segments = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Segment segment = all.get(i);
            long id = segment.id();
            LogPosition sealedEnd =
                    i + 1 == all.size()
                            ? null
                            : new LogPosition(
                                    id,
                                    Math.max(0, segment.bytes()),
                                    all.get(i + 1).baseSequence());
            SegmentHeader header = new SegmentHeader(identity, id, segment.baseSequence());
            if (disk.exists(files.path(id))) {
                segments.add(new ReadOnlySegment(files.path(id), header, gaps, durable, sealedEnd));
            } else if (gaps.stream().noneMatch(gap -> gap.isWhole(id))) {
                onDamage.accept(files.path(id) + " is missing");
            }
        }
        return segments;
    }
}
