package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.replica.LargeReadLimit;

/** Counts the bytes of the values that unfinished requests keep in memory (promise P12). */
public final class BytesInFlight {

    /** Takes the place of a replica's value for which this node has no memory. */
    public static final Reply NO_MEMORY =
            new Reply.Refused(
                    Reply.Reason.OVERLOADED, "overloaded: too many bytes in unfinished requests");

    private final long maxBytes;
    private long total;

    public BytesInFlight(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    public long total() {
        return total;
    }

    public Share newShare() {
        return new Share();
    }

    /** The bytes of one request. */
    public final class Share {

        private long bytes;

        /**
         * The bytes that stay when the request begins again; they are not part of {@link #bytes}.
         */
        private long lastingBytes;

        public boolean isEmpty() {
            return bytes == 0;
        }

        /** Whether new requests have to be refused. */
        public boolean isNodeFull() {
            return total > maxBytes;
        }

        /**
         * Whether a request must release its values as soon as the client has its answer. Otherwise
         * they are kept to repair replicas.
         */
        public boolean isNodeHalfFull() {
            return total > maxBytes / 2;
        }

        public void add(long valueBytes) {
            bytes += valueBytes;
            total += valueBytes;
        }

        /**
         * Adds the bytes of a cell that was read; returns false if there is no memory for it. A
         * tentative request is refused a value once half of the memory is in use, which leaves the
         * rest to other requests. Any other request is refused only a large value, and only if the
         * memory is full and the request holds no value yet. A request that holds a value goes on,
         * so that it can end and free its memory.
         */
        public boolean tryAdd(Cell cell, boolean tentative) {
            boolean refused =
                    tentative
                            ? cell.valueBytes() > 0 && isNodeHalfFull()
                            : bytes == 0 && LargeReadLimit.isLarge(cell) && isNodeFull();
            if (refused) {
                return false;
            }
            add(cell.valueBytes());
            return true;
        }

        /**
         * Adds bytes that stay counted until {@link #release}, even if the request begins again.
         * For {@link #tryAdd}, they do not count as a value that the request holds.
         */
        public void addUntilRelease(long valueBytes) {
            lastingBytes += valueBytes;
            total += valueBytes;
        }

        /** Releases the values that were read, for a request that begins again. */
        public void releaseAttempt() {
            add(-bytes);
        }

        public void release() {
            releaseAttempt();
            addUntilRelease(-lastingBytes);
        }
    }
}
