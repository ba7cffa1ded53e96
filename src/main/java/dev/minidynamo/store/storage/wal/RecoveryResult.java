package dev.minidynamo.store.storage.wal;

import java.util.List;

/**
 * The result of opening a log.
 *
 * @param torn the half-written ends of the log that were cut off; as far as is known, their records
 *     were never synced
 * @param damage records that were durable once and cannot be read any more
 */
public record RecoveryResult(
        long records, long bytes, List<Torn> torn, List<Damage> damage, List<String> notes) {

    /** The end of a log that a crash left half written, and that was cut off. */
    public record Torn(long segment, long offset, long bytes, String quarantine) {}

    /**
     * A damaged range of a segment. If the range is empty, records may be missing, but it is not
     * known which.
     *
     * @param fromOffset 0 if the whole segment is lost
     * @param quarantine the path of a copy of the damaged bytes; empty if there is none
     */
    public record Damage(
            long segment,
            long fromOffset,
            long toOffset,
            long fromSequence,
            long toSequence,
            String why,
            String quarantine) {

        Damage keptAs(String copy) {
            return new Damage(segment, fromOffset, toOffset, fromSequence, toSequence, why, copy);
        }

        public boolean covers(long position) {
            return position >= LogPosition.position(segment, fromOffset) && position < end();
        }

        /** Returns the {@link LogPosition#position} after the damage. */
        public long end() {
            return LogPosition.position(segment, toOffset);
        }
    }
}
