package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The single thread on which the whole core of a node runs. It waits for tasks, timers and sockets
 * together, so that no other thread has to be woken to read a request or send an answer.
 *
 * <p>A task that throws is a bug. The loop then stops and calls {@code onFatalError}, which ends
 * the process, because the state of the core is undefined. Code that handles a client's request or
 * a peer's message runs in {@link #attempt} instead; there, only errors that would affect every
 * later request, such as an exhausted heap, end the process.
 */
public final class EventLoop implements Scheduler, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

    /**
     * The number of rounds with other work after which the tasks of {@link #whenIdle(Runnable)} run
     * anyway.
     */
    private static final int MAX_BUSY_ROUNDS = 8;

    /**
     * How long {@link #close} waits for the thread, so that a task that hangs cannot block the
     * shutdown.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** A timer that is late by this time shows that the loop, or the whole process, stood still. */
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The time after a stall in which the loop may still read requests that have waited. */
    private static final long BACKLOG_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Thread thread;
    private final Consumer<Throwable> onFatalError;
    private final Selector selector;
    private final LinkedBlockingQueue<Runnable> submitted = new LinkedBlockingQueue<>();
    private final List<Runnable> round = new ArrayList<>();
    private final PriorityQueue<ScheduledTask> timers = new PriorityQueue<>();
    private final ArrayDeque<Runnable> whenIdle = new ArrayDeque<>();
    private int busyRounds;
    private long backlogUntilNanos = System.nanoTime();

    private volatile boolean selecting;
    private volatile boolean stopped;

    public EventLoop(String name, Consumer<Throwable> onFatalError) {
        this.onFatalError = onFatalError;
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.thread = Thread.ofPlatform().name(name).daemon(false).unstarted(this::run);
    }

    /** Starts the thread. Tasks that were submitted earlier run first. */
    public EventLoop start() {
        thread.start();
        return this;
    }

    @Override
    public void execute(Runnable task) {
        submitted.add(task);
        if (selecting) {
            selector.wakeup();
        }
    }

    /**
     * Registers a channel; called on the loop. The caller attaches a {@link Runnable} to the
     * returned key. It runs on the loop whenever the channel is ready for an operation in the key's
     * interest set.
     */
    public SelectionKey register(SelectableChannel channel) throws ClosedChannelException {
        return channel.register(selector, 0);
    }

    @Override
    public boolean attempt(Runnable task) {
        try {
            task.run();
            return true;
        } catch (Exception
                | StackOverflowError
                | AssertionError bug) { // other errors stop the loop
            LOG.error("A request failed because of a bug. The node continues.", bug);
            return false;
        }
    }

    @Override
    public Timer after(long delayMillis, Runnable task) {
        ScheduledTask timer =
                new ScheduledTask(
                        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMillis)),
                        task);
        if (onLoop()) {
            timers.add(timer);
        } else {
            execute(() -> timers.add(timer));
        }
        return timer;
    }

    @Override
    public Timer every(long periodMillis, Runnable task) {
        AtomicBoolean cancelled = new AtomicBoolean();
        repeat(periodMillis, task, cancelled);
        return () -> cancelled.set(true);
    }

    private void repeat(long periodMillis, Runnable task, AtomicBoolean cancelled) {
        after(
                periodMillis,
                () -> {
                    if (!cancelled.get()) {
                        task.run();
                        repeat(periodMillis, task, cancelled);
                    }
                });
    }

    /**
     * Whether the loop has just stood still, for example because the process was paused. A request
     * may then have waited in its socket for a long time. Called on the loop.
     */
    public boolean wasStalled() {
        long now = System.nanoTime();
        noticeStall(now);
        return now - backlogUntilNanos < 0;
    }

    private void noticeStall(long nowNanos) {
        ScheduledTask next = timers.peek();
        if (next != null && nowNanos - next.dueNanos >= STALL_NANOS) {
            backlogUntilNanos = nowNanos + BACKLOG_NANOS;
        }
    }

    public boolean onLoop() {
        return Thread.currentThread() == thread;
    }

    /**
     * Runs {@code task} when the loop has nothing else to do, but at the latest after a few rounds
     * of the loop. Called on the loop. A {@code PeerQueue} uses this to send many requests as one
     * batch.
     */
    public void whenIdle(Runnable task) {
        whenIdle.add(task);
    }

    /** Stops the thread after the current task; waiting tasks are dropped. */
    @Override
    public void close() {
        stopped = true;
        execute(() -> {}); // wakes the loop
        if (onLoop() || !thread.isAlive()) {
            return;
        }
        try {
            thread.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!stopped) {
                runRound();
            }
            selector.close();
        } catch (Throwable bug) {
            stopped = true;
            try {
                LOG.error("A task of the event loop failed because of a bug. The node stops.", bug);
            } finally { // logging can fail if a class cannot be loaded
                onFatalError.accept(bug);
            }
        }
    }

    private void runRound() throws IOException {
        boolean idle = !awaitWork();
        submitted.drainTo(round);
        for (Runnable task : round) {
            if (!stopped) {
                task.run();
            }
        }
        round.clear();
        long now = System.nanoTime();
        noticeStall(now);
        while (!stopped && !timers.isEmpty() && timers.element().dueNanos - now <= 0) {
            timers.remove().task.run();
        }
        if (!stopped && (idle || ++busyRounds >= MAX_BUSY_ROUNDS)) {
            busyRounds = 0;
            for (Runnable task = whenIdle.poll(); task != null; task = whenIdle.poll()) {
                task.run();
            }
        }
    }

    /**
     * Waits for a ready socket, a submitted task or a due timer, unless a task of {@link
     * #whenIdle(Runnable)} is pending. Returns whether a socket was ready or a task was submitted.
     */
    private boolean awaitWork() throws IOException {
        // Set before the queue is checked, so that execute() wakes the loop for every later task.
        selecting = true;
        ScheduledTask next = timers.peek();
        long nanos = next == null ? Long.MAX_VALUE : next.dueNanos - System.nanoTime();
        long millis = Math.ceilDiv(nanos, Clock.NANOS_PER_MILLI);
        int served =
                millis > 0 && submitted.isEmpty() && whenIdle.isEmpty()
                        ? selector.select(this::serve, millis)
                        : selector.selectNow(this::serve);
        selecting = false;
        return served > 0 || !submitted.isEmpty();
    }

    private void serve(SelectionKey ready) {
        selecting = false;
        if (ready.attachment() instanceof Runnable task) {
            attempt(task);
        }
    }

    private final class ScheduledTask implements Timer, Comparable<ScheduledTask> {

        private final long dueNanos;
        private Runnable task;

        ScheduledTask(long dueNanos, Runnable task) {
            this.dueNanos = dueNanos;
            this.task = task;
        }

        @Override
        public void cancel() {
            // Removing the timer is not enough: if another thread created it, it may be added to
            // the queue only after this call.
            task = () -> {};
            timers.remove(this);
        }

        @Override
        public int compareTo(ScheduledTask other) {
            return Long.signum(dueNanos - other.dueNanos);
        }
    }
}
