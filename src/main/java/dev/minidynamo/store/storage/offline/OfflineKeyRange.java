package dev.minidynamo.store.storage.offline;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.ReadOnlySegment;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The smallest keys from some key on that fit into a limit of memory, and where their records lie.
 * The logs must be added one after the other, each in the order of its records.
 *
 * <p>If the memory is full, the largest key is left out, and so are all larger ones from then on.
 * So the range has seen every record of the keys that it has in the end.
 */
final class OfflineKeyRange {

    /** Estimates of the memory for an entry of the map with its key, and for a {@link Copy}. */
    private static final int KEY_BYTES = 80;

    private static final int COPY_BYTES = 160;

    private final byte[] prefix;
    private final @Nullable Key first;
    private final long maxBytes;
    private final TreeMap<Key, Copy> copies = new TreeMap<>();
    private long bytes;
    private @Nullable Key firstLeftOut;

    /** A segment, with the log and the folder to which it belongs. */
    record Source(OfflineFolder folder, OfflineLog log, ReadOnlySegment segment) {}

    /**
     * The record that one log has for a key.
     *
     * @param next the copy in an earlier log, or null
     */
    record Copy(
            Source source,
            long position,
            int frameBytes,
            long hash,
            Version version,
            boolean siblings,
            @Nullable Copy next) {}

    /**
     * @param first the smallest key of the range; null to begin with the first of all
     */
    OfflineKeyRange(byte[] prefix, @Nullable Key first, long maxBytes) {
        this.prefix = prefix;
        this.first = first;
        this.maxBytes = maxBytes;
    }

    void add(Source source, CellRecord record, long position, int frameBytes) {
        Key key = record.key();
        if (key.isHidden()
                || !key.startsWith(prefix)
                || (first != null && key.compareTo(first) < 0)
                || (firstLeftOut != null && key.compareTo(firstLeftOut) >= 0)) {
            return;
        }
        copies.compute(
                key,
                (_, before) -> {
                    Copy after = replay(before, source, record, position, frameBytes);
                    bytes += bytesOf(key, after) - bytesOf(key, before);
                    return after;
                });
        while (bytes > maxBytes && copies.size() > 1) {
            Map.Entry<Key, Copy> last = copies.pollLastEntry();
            bytes -= bytesOf(last.getKey(), last.getValue());
            firstLeftOut = last.getKey();
        }
    }

    @SuppressWarnings("ReferenceEquality") // Two logs can have equal contents.
    private static @Nullable Copy replay(
            @Nullable Copy latest,
            Source source,
            CellRecord record,
            long position,
            int frameBytes) {
        Copy others = latest;
        if (latest != null && latest.source.log == source.log) {
            if (!record.replaces(latest.version, latest.siblings)) {
                return latest;
            }
            others = latest.next;
        }
        if (record.removed() || isAmong(others, record.hash(), source.log.setAside())) {
            return others;
        }
        Version version = record.cell().version();
        boolean siblings = record.cell() instanceof Siblings;
        return new Copy(source, position, frameBytes, record.hash(), version, siblings, others);
    }

    /** Most replicas are equal. One record then stands for all of them. */
    private static boolean isAmong(@Nullable Copy copies, long hash, boolean setAside) {
        for (Copy copy = copies; copy != null; copy = copy.next) {
            if (copy.hash == hash && (setAside || !copy.source.log.setAside())) {
                return true;
            }
        }
        return false;
    }

    private static long bytesOf(Key key, @Nullable Copy copies) {
        long total = copies == null ? 0 : KEY_BYTES + key.bytes().length;
        for (Copy copy = copies; copy != null; copy = copy.next) {
            total += COPY_BYTES;
        }
        return total;
    }

    SortedMap<Key, Copy> copies() {
        return copies;
    }

    /** Returns the key with which the next range begins; null if this is the last range. */
    @Nullable Key firstLeftOut() {
        return firstLeftOut;
    }
}
