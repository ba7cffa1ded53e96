package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends requests to several nodes at the same time, so that all silent nodes together cost one
 * timeout. The methods return when all requests have ended. An interrupt is passed on to the
 * requests.
 */
public final class AllNodes {

    private AllNodes() {}

    /** Returns the results in the order of the nodes. A node whose result is null is left out. */
    public static <N, R> Map<N, R> ask(Collection<N> nodes, Function<N, @Nullable R> request) {
        Map<N, Future<@Nullable R>> requests = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            nodes.forEach(node -> requests.put(node, threads.submit(() -> request.apply(node))));
        }
        Map<N, R> results = new LinkedHashMap<>();
        requests.forEach((node, ended) -> {
            if (ended.state() == Future.State.FAILED) {
                Throwable failure = ended.exceptionNow();
                throw failure instanceof RuntimeException e
                        ? e
                        : new IllegalStateException(failure);
            }
            results.compute(node, (_, _) -> ended.resultNow());
        });
        return results;
    }

    /** Like {@link #ask}, for requests that store their results themselves. */
    public static <N> void forEach(Collection<N> nodes, Consumer<N> request) {
        var _ =
                ask(
                        nodes,
                        node -> {
                            request.accept(node);
                            return node;
                        });
    }
}
