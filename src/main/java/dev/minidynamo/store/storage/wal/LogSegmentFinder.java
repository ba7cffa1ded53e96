package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.wal.RecoveryResult.Damage;
import dev.minidynamo.store.storage.wal.SegmentManifest.Segment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out which segments a log has. The manifest lists them. If it is damaged, the list is built
 * again from the headers of the segments. If there is no log yet, the first segment is created.
 */
final class LogSegmentFinder {

    private final NodeEnvironment environment;
    private final LogOptions options;
    private final List<Damage> damage;
    private final List<String> notes;
    private final SegmentFiles files;
    private final ChecksummedFile file;

    LogSegmentFinder(
            NodeEnvironment environment,
            LogOptions options,
            List<Damage> damage,
            List<String> notes) {
        this.environment = environment;
        this.options = options;
        this.damage = damage;
        this.notes = notes;
        this.files = new SegmentFiles(environment.disk(), options.directory());
        this.file = file(environment, options);
    }

    static ChecksummedFile file(NodeEnvironment environment, LogOptions options) {
        return new ChecksummedFile(
                environment.disk(), options.directory(), "manifest", SegmentManifest.MAGIC);
    }

    SegmentManifest find() throws IOException {
        ChecksummedFile.makeDirectory(environment.disk(), options.directory());
        SegmentManifest found = read();
        if (found != null && !clearUnlisted(found)) {
            found = quarantine("it does not name the latest segment");
        }
        return found == null ? rebuild(present()) : found;
    }

    private @Nullable SegmentManifest read() throws IOException {
        try {
            ChecksummedFile.Contents contents = file.read();
            if (contents == null) {
                return null;
            }
            SegmentManifest manifest =
                    SegmentManifest.decode(file.path(), contents, options.version());
            if (manifest == null) {
                return quarantine("its lists do not fit");
            }
            if (contents.version() < options.version()) {
                upgrade(manifest);
            }
            return manifest;
        } catch (ChecksummedFile.DamagedException damaged) {
            return quarantine(damaged.getMessage());
        }
    }

    /**
     * Writes the manifest with the current format version, so that older versions of this program
     * refuse to open the log. They could not read the records that will be added to it.
     */
    private void upgrade(SegmentManifest manifest) throws IOException {
        try {
            write(manifest);
        } catch (DiskFullException full) {
            return; // The next manifest that is written has the new version.
        }
    }

    private @Nullable SegmentManifest quarantine(@Nullable String why) throws IOException {
        String copy = take(file.path(), "manifest-" + environment.clock().wallMillis());
        notes.add("The manifest was damaged (" + why + ") and is now " + copy + ".");
        return null;
    }

    /** Moves a file of the log into the quarantine; returns its new path. */
    private String take(String path, String name) throws IOException {
        String log = options.directory().replace('/', '-');
        return new DamageQuarantine(environment.disk())
                .moveFile(path, log + "-" + name + ".damaged");
    }

    private List<Long> present() throws IOException {
        return environment.disk().list(options.directory()).stream()
                .map(SegmentFiles::segmentOf)
                .filter(id -> id > 0)
                .toList();
    }

    private SegmentManifest rebuild(List<Long> present) throws IOException {
        boolean unused = present.isEmpty() || (present.equals(List.of(1L)) && !holdsRecords(1));
        if (notes.isEmpty() && unused) {
            return begin();
        }
        List<Segment> whole = new ArrayList<>();
        long identity = 0;
        for (long id : present) {
            try (DiskFile segment = files.open(id)) {
                SegmentHeader header = SegmentFiles.header(segment);
                if (header != null
                        && header.segment() == id
                        && (whole.isEmpty() || header.identity() == identity)) {
                    identity = header.identity();
                    whole.add(new Segment(id, header.baseSequence(), segment.size()));
                    continue;
                }
            }
            quarantine(id, "has no readable header");
        }
        long last = present.isEmpty() ? 1 : present.getLast();
        boolean lastIsWhole = !whole.isEmpty() && whole.getLast().id() == last;
        long end = lastIsWhole ? whole.getLast().bytes() : 0;
        String why = "the manifest is lost, so a segment may be missing";
        damage.add(new Damage(last, end, end, 0, 0, why, ""));
        if (whole.isEmpty()) {
            return write(fresh(present.isEmpty() ? 1 : last + 1));
        }
        Segment growing = whole.removeLast();
        whole.add(new Segment(growing.id(), growing.baseSequence(), SegmentManifest.GROWING));
        return write(new SegmentManifest(identity, whole, List.of()));
    }

    /** Creates a log. If the disk is full, deletes what was created. */
    private SegmentManifest begin() throws IOException {
        try {
            return write(fresh(1));
        } catch (DiskFullException full) {
            environment.disk().delete(files.path(1));
            throw full;
        }
    }

    private SegmentManifest fresh(long segment) throws IOException {
        long identity =
                environment.clock().wallMillis() * 0x9e3779b97f4a7c15L
                        ^ environment.clock().monotonicNanos()
                        ^ (long) options.directory().hashCode() << 32;
        files.create(new SegmentHeader(identity, segment, 0)).close();
        Segment growing = new Segment(segment, 0, SegmentManifest.GROWING);
        return new SegmentManifest(identity, List.of(growing), List.of());
    }

    private SegmentManifest write(SegmentManifest manifest) throws IOException {
        file.write(options.version(), manifest.encode());
        return manifest;
    }

    /**
     * Removes segments that the manifest does not list. A segment that compaction had already
     * removed from the list, or that never got a record, is deleted. A segment of another log is
     * moved to the quarantine.
     *
     * @return false if one of these segments has later records of this log, so that the manifest is
     *     outdated. This can happen if the data directory was copied while the node was running.
     */
    private boolean clearUnlisted(SegmentManifest manifest) throws IOException {
        long last = manifest.last().id();
        for (long id : present()) {
            if (id >= manifest.firstId() && id <= last) {
                continue;
            }
            boolean own = isOf(manifest, id);
            boolean used = holdsRecords(id);
            if (own && used && id > last) {
                return false;
            }
            if (own || !used) {
                environment.disk().delete(files.path(id));
            } else {
                quarantine(id, "belongs to another log");
            }
        }
        environment.disk().syncDirectory(options.directory());
        return true;
    }

    private boolean isOf(SegmentManifest manifest, long id) throws IOException {
        try (DiskFile file = files.open(id)) {
            SegmentHeader header = SegmentFiles.header(file);
            return header != null && header.identity() == manifest.identity();
        }
    }

    private boolean holdsRecords(long id) throws IOException {
        try (DiskFile file = files.open(id)) {
            long end = FileChunk.usedEnd(file, SegmentHeader.BYTES);
            return end > SegmentHeader.BYTES;
        }
    }

    private void quarantine(long id, String why) throws IOException {
        String copy = take(files.path(id), String.valueOf(id));
        notes.add("Segment " + id + " " + why + " and is now " + copy + ".");
    }
}
