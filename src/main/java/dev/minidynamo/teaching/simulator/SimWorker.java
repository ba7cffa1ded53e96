package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.DiskWorker;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A worker in virtual time. It runs one job after the other; each takes as long as its disk
 * operations.
 *
 * <p>A job changes the disk at its start and reports its result at its end. So a crash in between
 * leaves work that was done but never reported.
 */
public final class SimWorker implements DiskWorker {

    final SimLoop loop;
    final SimProcess process;
    private final SimDisk disk;
    private final LongSupplier jobNanos;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean busy;
    private long lateMillis;

    /**
     * Creates an idle worker.
     *
     * @param jobNanos returns the duration of a job without its disk operations; called once per
     *     job
     */
    SimWorker(SimLoop loop, SimProcess process, SimDisk disk, LongSupplier jobNanos) {
        this.loop = loop;
        this.process = process;
        this.disk = disk;
        this.jobNanos = jobNanos;
    }

    int backlog() {
        return waiting.size() + (busy ? 1 : 0);
    }

    /** Makes the next job take {@code millis} longer. */
    void delayNext(long millis) {
        lateMillis = millis;
    }

    @Override
    public <T> void submit(Job<T> job, Consumer<T> done, Consumer<IOException> failed) {
        add(() -> run(job, done, failed));
    }

    void add(Runnable job) {
        waiting.add(job);
        if (!busy) {
            busy = true;
            loop.at(loop.nowNanos(), process, this::startNext);
        }
    }

    void startNext() {
        Runnable next = waiting.poll();
        if (next == null) {
            busy = false;
        } else {
            next.run();
        }
    }

    private <T> void run(Job<T> job, Consumer<T> done, Consumer<IOException> failed) {
        disk.takeCostNanos();
        Runnable report;
        try {
            T result = job.run();
            report = () -> done.accept(result);
        } catch (IOException failure) {
            report = () -> failed.accept(failure);
        }
        long lateNanos = lateMillis * Clock.NANOS_PER_MILLI;
        lateMillis = 0;
        long end = loop.nowNanos() + disk.takeCostNanos() + jobNanos.getAsLong() + lateNanos;
        Runnable last = report;
        loop.at(
                end,
                process,
                () -> {
                    startNext();
                    last.run();
                });
    }
}
