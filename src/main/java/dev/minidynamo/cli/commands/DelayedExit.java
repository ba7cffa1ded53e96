package dev.minidynamo.cli.commands;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the process alive after Ctrl+C or SIGTERM until {@link #close} is called, so that a command
 * can clean up on its own thread.
 */
final class DelayedExit implements AutoCloseable {

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook;
    private volatile boolean requested;

    /** The process ends after {@code maxDelay}, even if the cleanup has not finished. */
    DelayedExit(Duration maxDelay) {
        hook = new Thread(() -> delay(maxDelay));
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void delay(Duration maxDelay) {
        requested = true;
        try {
            boolean _ = closed.await(maxDelay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the process has been told to end. */
    boolean isRequested() {
        return requested;
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending.
        }
    }
}
