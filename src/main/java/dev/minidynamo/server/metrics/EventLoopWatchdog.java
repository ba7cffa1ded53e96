package dev.minidynamo.server.metrics;

import dev.minidynamo.store.ports.Scheduler;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Logs the stack trace of the event loop if the loop is blocked for seconds. The code of this
 * project never blocks the loop. But a filter or interceptor that a developer has added may do so,
 * because it runs on the loop for requests to {@code /kv}.
 */
@Component
final class EventLoopWatchdog {

    /**
     * How often the event loop is checked. Only waits of several seconds are reported, so more
     * frequent checks would gain nothing.
     */
    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    /** A loop that waits during this many checks in a row is blocked, not just delayed. */
    private static final int MAX_WAITING_CHECKS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(EventLoopWatchdog.class);

    private final Scheduler loop;

    /**
     * The number of checks that have found the loop waiting. A task on the loop resets it, so it
     * keeps growing only while the loop runs no tasks.
     */
    private final AtomicInteger waitingChecks = new AtomicInteger();

    private volatile @Nullable Thread thread;

    EventLoopWatchdog(Scheduler loop) {
        this.loop = loop;
        loop.execute(() -> thread = Thread.currentThread());
    }

    @Scheduled(initialDelay = CHECK_INTERVAL_MILLIS, fixedDelay = CHECK_INTERVAL_MILLIS)
    void check() {
        Thread watched = thread;
        // A loop that is idle, busy or reading from disk counts as runnable.
        if (watched == null || watched.getState() == Thread.State.RUNNABLE) {
            return;
        }
        int checks = waitingChecks.incrementAndGet();
        if (checks == 1) {
            loop.execute(() -> waitingChecks.set(0));
        } else if (checks == MAX_WAITING_CHECKS) {
            Exception location = new Exception("the event loop waits here");
            location.setStackTrace(watched.getStackTrace());
            LOG.error(
                    "The event loop is waiting, so the node serves nothing. Filters, interceptors"
                            + " and controllers must not block for /kv and /internal/batch.",
                    location);
        }
    }
}
