package dev.minidynamo.client;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Virtual time for code that blocks. Only one thread runs at a time. When it waits, the clock jumps
 * to the next event, so each run is repeatable.
 */
final class VirtualTime {

    private static final long FOREVER = Long.MAX_VALUE / 2;

    /** A scheduled action. The action returns true if it has let a thread run. */
    private record Event(long millis, long number, BooleanSupplier action) {}

    private final Queue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::millis).thenComparingLong(Event::number));
    private long scheduled;
    private long now;

    long now() {
        return now;
    }

    /** Schedules an action that does not wait. */
    void after(long millis, Runnable action) {
        schedule(
                millis,
                () -> {
                    action.run();
                    return false;
                });
    }

    void sleep(long millis) {
        await(new CompletableFuture<>(), millis);
    }

    /**
     * Waits for a result for up to {@code millis} of virtual time, and returns whether the result
     * has arrived.
     */
    boolean await(CompletableFuture<?> result, long millis) {
        Semaphore turn = new Semaphore(0);
        AtomicBoolean woken = new AtomicBoolean();
        BooleanSupplier wake =
                () -> {
                    boolean first = !woken.getAndSet(true);
                    turn.release();
                    return first;
                };
        schedule(millis, wake);
        var _ = result.whenComplete((_, _) -> schedule(0, wake));
        runNextThread();
        turn.acquireUninterruptibly();
        return result.isDone();
    }

    /**
     * Starts a task on a new thread. If the task is cancelled, it keeps running, like a real task
     * that waits for the standard input.
     */
    <T> Future<T> start(Callable<T> task) {
        CompletableFuture<T> result =
                new CompletableFuture<>() {
                    @Override
                    public T get() throws InterruptedException, ExecutionException {
                        await(this, FOREVER);
                        return super.get();
                    }

                    @Override
                    public T get(long time, TimeUnit unit)
                            throws InterruptedException, ExecutionException, TimeoutException {
                        await(this, unit.toMillis(time));
                        return super.get(0, unit);
                    }
                };
        Runnable thread =
                () -> {
                    try {
                        result.complete(task.call());
                    } catch (Exception | Error e) {
                        result.completeExceptionally(e);
                    }
                    runNextThread();
                };
        schedule(
                0,
                () -> {
                    Thread.startVirtualThread(thread);
                    return true;
                });
        return result;
    }

    private void schedule(long millis, BooleanSupplier action) {
        events.add(new Event(now + Math.max(0, millis), scheduled++, action));
    }

    private void runNextThread() {
        Event event;
        do {
            event = events.remove();
            now = event.millis;
        } while (!event.action.getAsBoolean());
    }
}
