package dev.minidynamo.store.model;

import java.util.Comparator;

/**
 * The version of a cell: its timestamp and its writer. Of two versions, the higher one wins.
 *
 * @param timestamp hybrid logical time: milliseconds since 1970 in the upper 48 bits, a counter in
 *     the lower 16 (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014)
 * @param writer the node that assigned the version
 * @param incarnation a random number that the writer drew when its data directory was created. With
 *     it, a node that has lost its disk never assigns the same version again. For a key that keeps
 *     {@link Siblings}, the number of the chain to which the write belongs
 */
public record Version(long timestamp, NodeId writer, int incarnation)
        implements Comparable<Version> {

    /** The order of versions by writer and incarnation, without their timestamps. */
    public static final Comparator<Version> BY_WRITER =
            Comparator.comparing(Version::writer).thenComparingInt(Version::incarnation);

    /** The number of bits of the timestamp that hold the logical counter. */
    public static final int COUNTER_BITS = 16;

    /** Returns the wall-clock part of the timestamp, in milliseconds since 1970. */
    public long wallMillis() {
        return timestamp >>> COUNTER_BITS;
    }

    /** Returns the lowest timestamp of the millisecond {@code wallMillis}. */
    public static long timestampOf(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    @Override
    public int compareTo(Version other) {
        int order = Long.compare(timestamp, other.timestamp);
        if (order == 0) {
            order = writer.compareTo(other.writer);
        }
        return order == 0 ? Integer.compareUnsigned(incarnation, other.incarnation) : order;
    }

    public boolean isNewerThan(Version other) {
        return compareTo(other) > 0;
    }

    /**
     * Whether the same node assigned both versions, and did not lose its disk in between. For a key
     * that keeps {@link Siblings}, whether both writes belong to the same chain.
     */
    public boolean isOfSameWriter(Version other) {
        return incarnation == other.incarnation && writer.equals(other.writer);
    }

    /**
     * Returns the version as text, in the form shown to people and in the header {@code ETag}:
     * {@code <timestamp>-<writer>-<incarnation>}.
     */
    @Override
    public String toString() {
        return timestamp + "-" + writer + "-" + Integer.toUnsignedString(incarnation, 16);
    }
}
