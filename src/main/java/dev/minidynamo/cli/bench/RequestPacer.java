package dev.minidynamo.cli.bench;

import java.util.concurrent.locks.LockSupport;

/**
 * Schedules the requests.
 *
 * <p>In an open loop, requests are due at equal intervals, and latency is measured from the due
 * time. So a stall of the server increases the latency of every request that it delayed, not only
 * of the request in progress. Leaving out the other requests is the error that Gil Tene calls
 * "coordinated omission". In a closed loop, the next request is always due immediately.
 */
final class RequestPacer {

    /** The result of {@link #next} if no request became due within a few milliseconds. */
    static final long NOT_YET = Long.MIN_VALUE;

    /**
     * The longest time for which {@link #next} waits. It is short, so that a waiting client soon
     * notices the end of the run.
     */
    private static final long MAX_WAIT_NANOS = 5_000_000;

    private final double nanosBetween;
    private long startNanos;
    private long scheduled;

    RequestPacer(double rate) {
        nanosBetween = rate == 0 ? 0 : 1e9 / rate;
    }

    synchronized void start() {
        startNanos = System.nanoTime();
        scheduled = 0;
    }

    /**
     * Waits until a request is due. Returns the time at which it was due, in the nanoseconds of
     * {@link System#nanoTime}, or {@link #NOT_YET}.
     */
    long next() {
        return nanosBetween == 0 ? System.nanoTime() : take();
    }

    private synchronized long take() {
        long due = startNanos + (long) (scheduled * nanosBetween);
        long left = due - System.nanoTime();
        if (left > 0) {
            LockSupport.parkNanos(Math.min(left, MAX_WAIT_NANOS));
            if (System.nanoTime() - due < 0) {
                return NOT_YET;
            }
        }
        scheduled++;
        return due;
    }
}
