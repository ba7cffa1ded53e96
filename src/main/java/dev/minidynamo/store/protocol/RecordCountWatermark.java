package dev.minidynamo.store.protocol;

/**
 * How much data a node has. Peers remember the latest watermark of each node. If a node restarts
 * with less data, for example from an old backup, the marks that its peers remember show that it
 * has lost some.
 *
 * @param incarnation identifies the data directory
 * @param records the number of records that were ever written to the log and synced to disk
 */
public record RecordCountWatermark(int incarnation, long records) {

    /** The mark that stands for an unknown amount of data. */
    public static final RecordCountWatermark NONE = new RecordCountWatermark(0, 0);

    /** Whether data up to this mark include all data up to the other one. */
    public boolean covers(RecordCountWatermark other) {
        return other.equals(NONE) || (incarnation == other.incarnation && records >= other.records);
    }
}
