package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;

/**
 * Spreads many reads of the disk over tasks of the event loop. A task ends after a short time, so
 * that a slow disk does not delay heartbeats (P12). A fast disk gets many reads done in one task,
 * so that they do not each wait behind all other work, and their messages share a batch.
 */
public final class DiskReadPacer {

    /** Ends a task on a fast disk. */
    private static final int MAX_READS_PER_TASK = 64;

    /** Ends a task on a slow disk. */
    private static final long MAX_NANOS_PER_TASK = 1_000_000;

    private final Scheduler scheduler;
    private final Clock clock;

    private long startedNanos;
    private int reads;

    public DiskReadPacer(Scheduler scheduler, Clock clock) {
        this.scheduler = scheduler;
        this.clock = clock;
        this.startedNanos = clock.monotonicNanos();
    }

    /** Runs the next read now, or in a new task if this one has had its share. */
    public void next(Runnable read) {
        if (++reads < MAX_READS_PER_TASK
                && clock.monotonicNanos() - startedNanos < MAX_NANOS_PER_TASK) {
            read.run();
            return;
        }
        scheduler.execute(() -> {
            reads = 0;
            startedNanos = clock.monotonicNanos();
            read.run();
        });
    }
}
