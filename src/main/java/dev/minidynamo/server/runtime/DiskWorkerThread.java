package dev.minidynamo.server.runtime;

import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ports.Scheduler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread for blocking disk operations. It is never interrupted, because that would close the
 * channel that it uses.
 *
 * <p>If a job throws anything but {@link IOException}, there is a bug or the heap is exhausted. The
 * worker then calls {@code onFatalError} and accepts no more jobs.
 */
public final class DiskWorkerThread implements DiskWorker, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWorkerThread.class);

    /**
     * How long {@link #close} waits for the thread. The time is enough for the last sync, and the
     * limit keeps a disk that hangs from blocking the shutdown.
     */
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final ExecutorService thread;
    private final Scheduler loop;
    private final Consumer<Throwable> onFatalError;

    public DiskWorkerThread(String name, Scheduler loop, Consumer<Throwable> onFatalError) {
        this.thread = thread(name);
        this.loop = loop;
        this.onFatalError = onFatalError;
    }

    /**
     * Returns an executor with one thread, which drops tasks that are submitted after its shutdown.
     */
    public static ExecutorService thread(String name) {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedTransferQueue<>(),
                Thread.ofPlatform().name(name).factory(),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public <T> void submit(Job<T> job, Consumer<T> done, Consumer<IOException> failed) {
        thread.execute(() -> perform(job, done, failed));
    }

    private <T> void perform(Job<T> job, Consumer<T> done, Consumer<IOException> failed) {
        try {
            T result = job.run();
            loop.execute(() -> done.accept(result));
        } catch (IOException e) {
            loop.execute(() -> failed.accept(e));
        } catch (Throwable bug) {
            try {
                LOG.error("A disk operation failed because of a bug. The node stops.", bug);
            } finally { // logging can fail if a class cannot be loaded
                thread.shutdown();
                onFatalError.accept(bug);
            }
        }
    }

    /** Ends the thread after all submitted jobs, and waits for it for a limited time. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
