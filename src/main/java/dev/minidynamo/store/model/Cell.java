package dev.minidynamo.store.model;

import java.util.Arrays;

/**
 * The state of a key on a replica: a value, several concurrent values (siblings), or a tombstone.
 */
public sealed interface Cell permits Cell.Live, Cell.Tombstone, Siblings {

    /** The content type of a value that was stored without one. */
    String DEFAULT_CONTENT_TYPE = "application/octet-stream";

    /** The {@link Live#expiresAtMillis} of a value that does not expire. */
    long NEVER = 0;

    Version version();

    /** Whether the cell has a value, even an expired one. */
    boolean hasValue();

    /** Returns the length of the value, or the total length of all siblings, in bytes. */
    int valueBytes();

    /**
     * Whether the cell has no value for a reader at {@code wallMillis}, because it was deleted or
     * has expired by then.
     */
    default boolean isDeadAt(long wallMillis) {
        return wallMillis >= deadSinceMillis();
    }

    /**
     * Returns the time, in milliseconds since 1970, at which the cell was deleted or expires;
     * {@link Long#MAX_VALUE} if it never expires.
     */
    long deadSinceMillis();

    /**
     * A cell with one value.
     *
     * @param value the bytes, which must not be modified
     * @param expiresAtMillis absolute expiry in milliseconds since 1970, or {@link Cell#NEVER}
     */
    record Live(Version version, byte[] value, String contentType, long expiresAtMillis)
            implements Cell {

        @Override
        public boolean hasValue() {
            return true;
        }

        @Override
        public int valueBytes() {
            return value.length;
        }

        @Override
        public long deadSinceMillis() {
            return expiresAtMillis == NEVER ? Long.MAX_VALUE : expiresAtMillis;
        }

        /**
         * Whether both cells have the same value and content type. Their versions and expiries may
         * differ.
         */
        public boolean hasSameContent(Live other) {
            return Arrays.equals(value, other.value) && contentType.equals(other.contentType);
        }

        /** Returns the same value with another version. */
        public Live withVersion(Version other) {
            return new Live(other, value, contentType, expiresAtMillis);
        }

        public boolean livesLongerThan(Live other) {
            return deadSinceMillis() > other.deadSinceMillis();
        }

        @Override
        public boolean equals(Object o) {
            return o instanceof Live other
                    && version.equals(other.version)
                    && Arrays.equals(value, other.value)
                    && contentType.equals(other.contentType)
                    && expiresAtMillis == other.expiresAtMillis;
        }

        @Override
        public int hashCode() {
            return version.hashCode();
        }

        @Override
        public String toString() {
            return "Live[" + version + ", " + value.length + " bytes]";
        }
    }

    /**
     * A deleted key. The tombstone hides every older value, and is kept at least until no node
     * holds one.
     */
    record Tombstone(Version version) implements Cell {

        @Override
        public boolean hasValue() {
            return false;
        }

        @Override
        public int valueBytes() {
            return 0;
        }

        @Override
        public boolean isDeadAt(long wallMillis) {
            return true;
        }

        @Override
        public long deadSinceMillis() {
            return version.wallMillis();
        }
    }
}
