package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.ports.Clock.NANOS_PER_MILLI;

import dev.minidynamo.store.ports.Clock;

/** The time limits of one request of a client, counted from the creation of this object. */
public final class RequestDeadline {

    private final Clock clock;
    private final long timeoutMillis;
    private final long maxOperationMillis;
    private final long startedNanos;
    private final long startedWallMillis;

    /**
     * @param timeoutMillis how long the client waits for its answer
     * @param maxOperationMillis see {@link CoordinatorOptions#maxOperationMillis}
     */
    RequestDeadline(Clock clock, long timeoutMillis, long maxOperationMillis) {
        this.clock = clock;
        this.timeoutMillis = timeoutMillis;
        this.maxOperationMillis = maxOperationMillis;
        this.startedNanos = clock.monotonicNanos();
        this.startedWallMillis = clock.wallMillis();
    }

    public long timeoutMillis() {
        return timeoutMillis;
    }

    public long elapsedNanos() {
        return clock.monotonicNanos() - startedNanos;
    }

    public long elapsedMillis() {
        return elapsedNanos() / NANOS_PER_MILLI;
    }

    /** Returns how many whole milliseconds are left before the client's request times out. */
    public long remainingMillis() {
        return timeoutMillis - (elapsedNanos() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
    }

    public boolean hasPassed() {
        return remainingMillis() <= 0;
    }

    /**
     * Whether the request must not send any more cells. While a computer sleeps, its monotonic
     * clock stands still, and only the wall clock shows the time that has passed.
     */
    boolean isTooOldToWrite() {
        return elapsedNanos() > maxOperationMillis * NANOS_PER_MILLI
                || clock.wallMillis() - startedWallMillis > maxOperationMillis;
    }
}
