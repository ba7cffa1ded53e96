package dev.minidynamo.server.http;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.ProblemException;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs code on the event loop for other threads, which wait for the result. */
public final class EventLoopCaller {

    private final Scheduler loop;
    private final long maxWaitMillis;

    public EventLoopCaller(Scheduler loop, long maxWaitMillis) {
        this.loop = loop;
        this.maxWaitMillis = maxWaitMillis;
    }

    public void run(Runnable task) {
        call(() -> {
            task.run();
            return true;
        });
    }

    /** Runs {@code task} on the event loop and returns its result. */
    public <T> T call(Supplier<T> task) {
        return await(result -> result.accept(task.get()));
    }

    /**
     * Runs {@code task} on the event loop, and waits for the result that {@code task} passes to its
     * argument. Throws a {@link ProblemException} 503 if the result does not arrive in time.
     */
    public <T> T await(Consumer<Consumer<T>> task) {
        return await((result, _) -> task.accept(result));
    }

    /**
     * Like {@link #await(Consumer)}, but {@code task} can also report a failure, which is thrown as
     * {@link CompletionException}.
     */
    public <T> T await(BiConsumer<Consumer<T>, Consumer<Exception>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        loop.execute(() -> {
            if (!loop.attempt(() -> task.accept(result::complete, result::completeExceptionally))) {
                result.completeExceptionally(ProblemException.bug());
            }
        });
        try {
            return result.get(maxWaitMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new ProblemException(
                    503,
                    "the command did not finish within "
                            + maxWaitMillis
                            + " ms; the node continues it");
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(503, "the node is stopping");
        }
    }
}
