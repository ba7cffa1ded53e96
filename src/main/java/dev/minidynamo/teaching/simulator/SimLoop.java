package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/**
 * Virtual time: a queue of tasks, ordered by time and then by arrival.
 *
 * <p>All nodes of a simulation share one loop. Each uses it through the {@link #scheduler} of its
 * own {@link SimProcess}. Tasks run only in {@link #runOne}, on the thread that calls it, so the
 * order is always the same.
 */
public final class SimLoop {

    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final SimProcess simulatorProcess = new SimProcess();
    private long nowNanos;
    private long sequence;

    private record Event(long nanos, long sequence, SimProcess process, Runnable task)
            implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            int order = Long.compare(nanos, other.nanos);
            return order == 0 ? Long.compare(sequence, other.sequence) : order;
        }
    }

    public long nowNanos() {
        return nowNanos;
    }

    public long nowMillis() {
        return nowNanos / Clock.NANOS_PER_MILLI;
    }

    public void at(long nanos, SimProcess process, Runnable task) {
        queue.add(new Event(Math.max(nanos, nowNanos), sequence++, process, task));
    }

    /** Schedules a task that belongs to no process. */
    public void at(long nanos, Runnable task) {
        at(nanos, simulatorProcess, task);
    }

    /** Returns a scheduler whose tasks belong to {@code process}. */
    public Scheduler scheduler(SimProcess process) {
        return new Scheduler() {
            @Override
            public void execute(Runnable task) {
                at(nowNanos, process, task);
            }

            @Override
            public Timer after(long delayMillis, Runnable task) {
                return repeat(delayMillis, task, false);
            }

            @Override
            public Timer every(long periodMillis, Runnable task) {
                return repeat(periodMillis, task, true);
            }

            private Timer repeat(long millis, Runnable task, boolean again) {
                boolean[] cancelled = {false};
                Runnable once =
                        new Runnable() {
                            @Override
                            public void run() {
                                if (!cancelled[0]) {
                                    task.run();
                                    if (again) {
                                        at(
                                                nowNanos + millis * Clock.NANOS_PER_MILLI,
                                                process,
                                                this);
                                    }
                                }
                            }
                        };
                at(nowNanos + millis * Clock.NANOS_PER_MILLI, process, once);
                return () -> cancelled[0] = true;
            }
        };
    }

    /** Moves time to the next task and runs it; returns false if there is none. */
    public boolean runOne() {
        Event event = queue.poll();
        if (event == null) {
            return false;
        }
        nowNanos = event.nanos();
        event.process().run(event.task());
        return true;
    }

    /**
     * Runs the next task if it is due by {@code endNanos}. Otherwise moves time to {@code endNanos}
     * and returns false.
     */
    public boolean runNextUntil(long endNanos) {
        Event next = queue.peek();
        if (next == null || next.nanos() > endNanos) {
            nowNanos = Math.max(nowNanos, endNanos);
            return false;
        }
        return runOne();
    }

    /**
     * Runs all tasks that are due within the next {@code millis}, and moves time forward by as
     * much.
     */
    public void runFor(long millis) {
        long end = nowNanos + millis * Clock.NANOS_PER_MILLI;
        while (runNextUntil(end)) {}
    }

    /**
     * Runs tasks until {@code reached} returns true.
     *
     * @return false if {@code reached} did not return true within {@code millis} of virtual time
     */
    public boolean runUntil(BooleanSupplier reached, long millis) {
        long end = nowNanos + millis * Clock.NANOS_PER_MILLI;
        while (!reached.getAsBoolean()) {
            Event next = queue.peek();
            if (next == null || next.nanos() > end) {
                return false;
            }
            runOne();
        }
        return true;
    }
}
