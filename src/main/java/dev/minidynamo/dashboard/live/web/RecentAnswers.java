package dev.minidynamo.dashboard.live.web;

import org.springframework.util.ConcurrentLruCache;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Asks a node for data that open pages show but that the regular polls do not include, and caches
 * the answer briefly. Pages with the same query share one request.
 */
final class RecentAnswers<Q, A> {

    /**
     * How long an answer is reused. It is longer than the interval of the polls, because the node
     * reads the answer from its disk.
     */
    private static final long REFRESH_MILLIS = 2_000;

    /**
     * How long to wait for an answer. It is short, so that a slow node does not hold back the rest
     * of the page.
     */
    private static final long MAX_WAIT_MILLIS = 300;

    /** The number of queries whose answers are cached: one for each page that can be open. */
    private static final int MAX_QUERIES = 100;

    private record Answered<A>(A answer, long atMillis) {}

    private final ConcurrentLruCache<Q, CompletableFuture<Answered<A>>> requests;

    /** {@code ask} may block, because each call gets its own thread. */
    RecentAnswers(Function<Q, A> ask) {
        this.requests = new ConcurrentLruCache<>(MAX_QUERIES, query -> request(ask, query));
    }

    private CompletableFuture<Answered<A>> request(Function<Q, A> ask, Q query) {
        return CompletableFuture.supplyAsync(
                () -> new Answered<>(ask.apply(query), System.currentTimeMillis()),
                Thread.ofPlatform().daemon().name("page-query")::start);
    }

    /** Returns a recent answer, or nothing while the node is slow to give one. */
    Optional<A> to(Q query) {
        CompletableFuture<Answered<A>> last = requests.get(query);
        if (last.isCompletedExceptionally()
                || (last.isDone()
                        && System.currentTimeMillis() - last.join().atMillis() >= REFRESH_MILLIS)) {
            requests.remove(query);
        }
        return requests.get(query)
                .thenApply(answered -> Optional.of(answered.answer()))
                .completeOnTimeout(Optional.empty(), MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }
}
