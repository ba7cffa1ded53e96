package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;

import org.jspecify.annotations.Nullable;

import java.util.random.RandomGenerator;

/**
 * Decides how long a {@link ConditionalPut} waits for the ballots of other requests. Waiting is not
 * needed for safety, but without it the writers of a key would keep interrupting each other.
 *
 * <p>The wait has to outlast a healthy write. Example: on a slow network, a write takes 700 ms. If
 * each writer took over after 500 ms, none would ever finish. So the wait grows with the time that
 * this node has recently needed to store a ballot.
 */
final class BallotBackoff {

    /**
     * On a quick cluster, a request waits for one ballot for this part of its timeout, and then
     * takes over.
     */
    private static final int PATIENCE_DIVISOR = 4;

    /**
     * Bounds that part, so that a long timeout does not mean a long wait for a dead coordinator.
     */
    private static final long MAX_PATIENCE_MILLIS = 2_000;

    /** About the duration of a conditional write on a busy cluster. */
    private static final int MAX_PAUSE_MILLIS = 16;

    /** A write has six rounds from its ballot on, and others' rounds may be slower than ours. */
    private static final int PATIENCE_ROUNDS = 10;

    /** How long a node has needed to store its last ballot. Its requests share it. */
    static final class RoundTime {
        private long millis;
    }

    private final RoundTime roundTime;
    private final RequestDeadline deadline;
    private final RandomGenerator random;

    /** The last ballot of another request that was seen, and when the wait for it ends. */
    private @Nullable Version awaited;

    private long awaitedUntilMillis;
    private int pauses;

    BallotBackoff(RoundTime roundTime, RequestDeadline deadline, RandomGenerator random) {
        this.roundTime = roundTime;
        this.deadline = deadline;
        this.random = random;
    }

    /**
     * Returns how long to wait for another request. A part of the timeout is always left to take
     * over.
     */
    long patienceMillis() {
        long part = deadline.timeoutMillis() / PATIENCE_DIVISOR;
        return Math.clamp(
                PATIENCE_ROUNDS * roundTime.millis,
                Math.min(part, MAX_PATIENCE_MILLIS),
                deadline.timeoutMillis() - part);
    }

    /**
     * Begins to time the round that stores a ballot. The returned step ends the timing, and runs
     * {@code next}.
     */
    Runnable timeUntil(Runnable next) {
        long startMillis = elapsedMillis();
        return () -> {
            roundTime.millis = elapsedMillis() - startMillis;
            next.run();
        };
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

    /**
     * Whether to wait for members to report their version, as a node does soon after it has joined.
     */
    boolean mayAwaitMembers() {
        return elapsedMillis() < Math.min(deadline.timeoutMillis() / 2, MAX_PATIENCE_MILLIS);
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
