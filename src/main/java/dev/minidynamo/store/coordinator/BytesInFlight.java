package dev.minidynamo.store.coordinator;

/** Counts the bytes of the values that unfinished requests keep in memory (promise P12). */
final class BytesInFlight {

    private final long max;
    private long total;

    BytesInFlight(long max) {
        this.max = max;
    }

    long total() {
        return total;
    }

    /** Whether new requests have to be refused. */
    boolean isFull() {
        return total > max;
    }

    /**
     * Whether a request must release its values as soon as the client has its answer. Otherwise
     * they are kept to repair replicas.
     */
    boolean isHalfFull() {
        return total > max / 2;
    }

    /** Adds the bytes of a value, or subtracts them if they are negative. */
    void add(long bytes) {
        total += bytes;
    }
}
