package dev.minidynamo.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for a state by asking for it again and again. An interrupt ends the wait like the timeout,
 * and the thread's flag stays set.
 *
 * @param pause the time between two attempts
 */
public record Polling(Duration timeout, Duration pause) {

    /** A pause that users do not notice, and that keeps a failing attempt from a busy loop. */
    private static final Duration SHORT_PAUSE = Duration.ofMillis(50);

    public static Polling atMost(Duration timeout) {
        return new Polling(timeout, SHORT_PAUSE);
    }

    /** Returns a wait that has no timeout. An interrupt ends it. */
    public static Polling every(Duration pause) {
        return new Polling(ChronoUnit.FOREVER.getDuration(), pause);
    }

    /** Returns whether the condition has become true in time. */
    public boolean until(BooleanSupplier condition) {
        return until(condition::getAsBoolean, holds -> holds);
    }

    /** Makes at least one attempt, and returns the result of the last attempt. */
    public <T> T until(Supplier<T> attempt, Predicate<T> isDone) {
        long start = System.nanoTime();
        while (true) {
            T result = attempt.get();
            if (isDone.test(result)
                    || Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                return result;
            }
            LockSupport.parkNanos(pause.toNanos());
            if (Thread.currentThread().isInterrupted()) {
                return result;
            }
        }
    }
}
