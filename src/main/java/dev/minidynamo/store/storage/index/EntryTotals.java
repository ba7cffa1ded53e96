package dev.minidynamo.store.storage.index;

/** The number of some index entries, and their size in their buckets and in the log. */
public record EntryTotals(long entries, long entryBytes, long recordBytes) {

    static final EntryTotals NONE = new EntryTotals(0, 0, 0);

    /** Adds other totals, or subtracts them if {@code sign} is -1. */
    EntryTotals plus(EntryTotals other, int sign) {
        return new EntryTotals(
                entries + sign * other.entries,
                entryBytes + sign * other.entryBytes,
                recordBytes + sign * other.recordBytes);
    }
}
