package dev.minidynamo.store.ports;

import java.util.Collection;
import java.util.function.BiConsumer;

/** The event loop of a node. It runs all tasks of the core, one at a time. */
public interface Scheduler {

    /**
     * Runs {@code task} on the event loop, after all tasks that were submitted earlier. Never
     * throws.
     */
    void execute(Runnable task);

    /** Runs {@code task} once on the event loop, {@code delayMillis} from now. */
    Timer after(long delayMillis, Runnable task);

    /** Runs a task repeatedly, for the first time after one period. Missed runs are skipped. */
    Timer every(long periodMillis, Runnable task);

    /** Like {@link #every(long, Runnable)}; a real node lists the task by name for operators. */
    default Timer every(String name, long periodMillis, Runnable task) {
        return every(periodMillis, task);
    }

    /**
     * Immediately runs a task for a client's request or a peer's message. An exception in the task
     * is a bug: a real event loop logs it and returns false, so that only this request fails. An
     * exception in any other task ends the process. This default implementation catches nothing.
     */
    default boolean attempt(Runnable task) {
        task.run();
        return true;
    }

    /** Returns a task that runs {@code done} when it has been run {@code times} times. */
    static Runnable countdown(int times, Runnable done) {
        int[] remaining = {times};
        return () -> {
            if (--remaining[0] == 0) {
                done.run();
            }
        };
    }

    /**
     * Starts an action for each item; runs {@code done} when all actions have reported their end.
     */
    static <T> void forEach(Collection<T> items, BiConsumer<T, Runnable> action, Runnable done) {
        Runnable itemDone = countdown(items.size() + 1, done);
        items.forEach(item -> action.accept(item, itemDone));
        itemDone.run();
    }

    interface Timer {

        /** Keeps the task from running again; called on the event loop. */
        void cancel();
    }
}
