package dev.minidynamo.server.kv;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.AtLimit;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs batches and long lists on a few threads, so that reading and writing megabytes of JSON does
 * not stall the event loop. A request keeps its thread until its answer is ready, so the number of
 * threads also limits the memory of these requests. Further requests wait for a short time.
 */
final class BulkRequestRunner {

    /**
     * The heap that the node must have for each of these threads. A request uses up to a quarter of
     * this amount for its body, its results and its answer.
     */
    private static final int HEAP_BYTES_PER_THREAD = 60 << 20;

    /**
     * More threads would gain nothing, because all batches share one limit for their concurrent
     * operations (see {@code OperationWindow}).
     */
    private static final int MAX_THREADS = 4;

    private static final int MAX_WAITING = 256;

    private static final AtLimit QUEUE_FULL = new AtLimit(AtLimit.Limit.QUEUE_LENGTH, MAX_WAITING);

    private static final AtLimit WAITED_TOO_LONG =
            new AtLimit(AtLimit.Limit.QUEUE_MILLIS, KeyLimits.MAX_QUEUE_MILLIS);

    private static final Logger LOG = LoggerFactory.getLogger(BulkRequestRunner.class);

    private final ThreadPoolExecutor threads;
    private volatile boolean stopping;

    BulkRequestRunner() {
        int count =
                Math.clamp(
                        Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_THREAD, 1, MAX_THREADS);
        threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(MAX_WAITING),
                        Thread.ofPlatform().daemon().name("many-keys-", 1).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs {@code request} on one of the threads, where it may block or throw a {@link
     * ProblemException}. The request is rejected if no thread becomes free in time, or if the node
     * stops first.
     *
     * @param rejection creates the error for a request that is rejected
     */
    CompletableFuture<BufferedResponse> run(
            Supplier<BufferedResponse> request,
            Function<DecidingCause, ProblemException> rejection) {
        long arrivedNanos = System.nanoTime();
        Supplier<BufferedResponse> inTime =
                () -> {
                    long waitedMillis =
                            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - arrivedNanos);
                    return stopping || waitedMillis > KeyLimits.MAX_QUEUE_MILLIS
                            ? rejection.apply(unlessStopping(WAITED_TOO_LONG)).toResponse()
                            : request.get();
                };
        try {
            return CompletableFuture.supplyAsync(inTime, threads)
                    .exceptionally(BulkRequestRunner::toResponse);
        } catch (RejectedExecutionException fullOrStopping) {
            return CompletableFuture.completedFuture(
                    rejection.apply(unlessStopping(QUEUE_FULL)).toResponse());
        }
    }

    /** Rejects the waiting requests, and all later ones. */
    void stop() {
        stopping = true;
        threads.shutdown();
        List<Runnable> waiting = new ArrayList<>();
        threads.getQueue().drainTo(waiting);
        waiting.forEach(Runnable::run);
    }

    private DecidingCause unlessStopping(AtLimit overload) {
        return stopping ? DecidingCause.Plain.STOPPING : overload;
    }

    private static BufferedResponse toResponse(Throwable failure) {
        if (NestedExceptionUtils.getMostSpecificCause(failure)
                instanceof ProblemException problem) {
            return problem.toResponse();
        }
        LOG.error("A request failed because of a bug. The node continues.", failure);
        return ProblemException.bug().toResponse();
    }
}
