package dev.minidynamo.server;

import dev.minidynamo.store.ports.Scheduler;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Runs the timers that have a name, such as those of hints and anti-entropy, as Spring's scheduled
 * tasks, which {@code /actuator/scheduledtasks} lists. Their work stays on the event loop.
 *
 * <p>The tasks have a thread of their own, so that a long {@code @Scheduled} method does not delay
 * them.
 */
@Component
final class SpringTaskTimers implements ScheduledTaskHolder, DisposableBean {

    private final Scheduler loop;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("timers").daemon().factory());
    private final ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
    private final Set<ScheduledTask> tasks = new CopyOnWriteArraySet<>();

    SpringTaskTimers(Scheduler loop) {
        this.loop = loop;
        registrar.setScheduler(thread);
    }

    /**
     * Returns the scheduler for the core. It runs named timers as Spring's tasks, and passes all
     * other calls on to the event loop.
     */
    Scheduler scheduler() {
        return new Scheduler() {
            @Override
            public Timer every(String name, long periodMillis, Runnable task) {
                return new NamedTask(name, Duration.ofMillis(periodMillis), task).start();
            }

            @Override
            public Timer every(long periodMillis, Runnable task) {
                return loop.every(periodMillis, task);
            }

            @Override
            public Timer after(long delayMillis, Runnable task) {
                return loop.after(delayMillis, task);
            }

            @Override
            public void execute(Runnable task) {
                loop.execute(task);
            }

            @Override
            public boolean attempt(Runnable task) {
                return loop.attempt(task);
            }
        };
    }

    @Override
    public Set<ScheduledTask> getScheduledTasks() {
        return tasks;
    }

    @Override
    public void destroy() {
        thread.shutdownNow();
    }

    private final class NamedTask implements Runnable {

        private final String name;
        private final Duration period;
        private final Runnable work;

        /** Whether the timer has been cancelled. Is accessed only on the event loop. */
        private boolean cancelled;

        NamedTask(String name, Duration period, Runnable work) {
            this.name = name;
            this.period = period;
            this.work = work;
        }

        Scheduler.Timer start() {
            FixedDelayTask task = new FixedDelayTask(this, period, period);
            ScheduledTask scheduled =
                    Objects.requireNonNull(registrar.scheduleFixedDelayTask(task));
            tasks.add(scheduled);
            return () -> {
                cancelled = true;
                scheduled.cancel(false);
                tasks.remove(scheduled);
            };
        }

        /**
         * Passes the work to the event loop and waits until it is done, so that runs do not pile up
         * while the loop is busy.
         */
        @Override
        public void run() {
            CountDownLatch done = new CountDownLatch(1);
            loop.execute(() -> {
                if (!cancelled) {
                    work.run();
                }
                done.countDown();
            });
            try {
                done.await();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
