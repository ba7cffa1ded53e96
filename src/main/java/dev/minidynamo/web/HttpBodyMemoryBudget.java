package dev.minidynamo.web;

import java.util.concurrent.atomic.AtomicLong;

/** The memory that the bodies of concurrent requests, or of responses, may use together. */
public final class HttpBodyMemoryBudget {

    /** A body up to this size fits into the memory that is set aside for each connection anyway. */
    public static final int SMALL_BODY_BYTES = 16 * 1024;

    private final long maxBytes;
    private final int uncountedBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    /**
     * @param uncountedBytes the size up to which a body is always allowed
     */
    public HttpBodyMemoryBudget(long maxBytes, int uncountedBytes) {
        this.maxBytes = maxBytes;
        this.uncountedBytes = uncountedBytes;
    }

    public long maxBytes() {
        return maxBytes;
    }

    /** Returns an empty reservation for one body. */
    public Reservation newReservation() {
        return new Reservation();
    }

    /** The memory of one body. One thread at a time may use it. */
    public final class Reservation {

        private long bytes;

        /**
         * Enlarges this reservation, and returns whether there was enough memory. A body of any
         * size is allowed if it is the only one.
         */
        public boolean growTo(long size) {
            long additionalBytes = size - bytes;
            if (size <= uncountedBytes || additionalBytes <= 0) {
                return true;
            }
            long used = usedBytes.addAndGet(additionalBytes);
            if (used > maxBytes && used > size) {
                usedBytes.addAndGet(-additionalBytes);
                return false;
            }
            bytes = size;
            return true;
        }

        public void release() {
            if (bytes > 0) {
                usedBytes.addAndGet(-bytes);
                bytes = 0;
            }
        }
    }
}
