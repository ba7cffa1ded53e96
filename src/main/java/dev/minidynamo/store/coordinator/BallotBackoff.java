package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;

import org.jspecify.annotations.Nullable;

import java.util.random.RandomGenerator;

/**
 * Decides how long a {@link ConditionalPut} waits for the ballots of other requests. Waiting is not
 * needed for safety, but without it the writers of a key would keep interrupting each other.
 */
final class BallotBackoff {

    /** A request waits for one ballot for this part of its timeout, and then takes over. */
    private static final int PATIENCE_DIVISOR = 4;

    /** Bounds the delay that a dead coordinator causes for a request with a long timeout. */
    private static final long MAX_PATIENCE_MILLIS = 2_000;

    /** About the duration of a conditional write on a busy cluster. */
    private static final int MAX_PAUSE_MILLIS = 16;

    private final RequestDeadline deadline;
    private final RandomGenerator random;

    /** The last ballot of another request that was seen, and when the wait for it ends. */
    private @Nullable Version awaited;

    private long awaitedUntilMillis;
    private int pauses;

    BallotBackoff(RequestDeadline deadline, RandomGenerator random) {
        this.deadline = deadline;
        this.random = random;
    }

    long patienceMillis() {
        return Math.min(deadline.timeoutMillis() / PATIENCE_DIVISOR, MAX_PATIENCE_MILLIS);
    }

    /** Begins the wait for a ballot, unless it has begun. The ballot's age shortens the wait. */
    void observe(Version ballot, long nowMillis) {
        if (awaited == null || ballot.isNewerThan(awaited)) {
            awaited = ballot;
            awaitedUntilMillis =
                    elapsedMillis()
                            + patienceMillis()
                            - Math.max(0, nowMillis - ballot.wallMillis());
        }
    }

    /** Ends the wait for a ballot, because it is finished or belongs to this request. */
    void stopAwaiting(Version ballot) {
        awaited = ballot;
        awaitedUntilMillis = 0;
    }

    /** Returns the ballot that is still worth waiting for, or null. */
    @Nullable Version awaited() {
        return elapsedMillis() < awaitedUntilMillis ? awaited : null;
    }

    /** Returns a random pause, which tends to be longer each time. */
    long nextPauseMillis() {
        pauses = Math.min(pauses + 1, MAX_PAUSE_MILLIS);
        return 1L + random.nextInt(pauses);
    }

    private long elapsedMillis() {
        return deadline.elapsedNanos() / Clock.NANOS_PER_MILLI;
    }
}
