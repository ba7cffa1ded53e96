package dev.minidynamo.client;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Runs requests for many keys concurrently, and passes their results to a consumer in the order in
 * which the requests were started. So the first failure in this order is the one that is reported.
 * The number of unfinished requests is limited, which bounds the memory use.
 */
public final class OrderedExecutor<T> implements AutoCloseable {

    /** Enough concurrent requests to share the syncs of a node, without overloading it. */
    private static final int THREADS = 16;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final SequencedMap<String, Future<T>> pending = new LinkedHashMap<>();
    private final Consumer<T> consumer;

    public OrderedExecutor(Consumer<T> consumer) {
        this.consumer = consumer;
    }

    /**
     * Starts the work for a key. Waits first if earlier work for this key is not finished, or if
     * too many results have not been passed to the consumer yet.
     */
    public void submit(String key, Callable<T> work) throws InterruptedException {
        while (pending.size() == 2 * THREADS || pending.containsKey(key)) {
            consumeFirst();
        }
        pending.put(key, threads.submit(work));
    }

    /** Waits until all work is finished, and passes its results to the consumer. */
    public void finish() throws InterruptedException {
        while (!pending.isEmpty()) {
            consumeFirst();
        }
    }

    private void consumeFirst() throws InterruptedException {
        try {
            consumer.accept(pending.pollFirstEntry().getValue().get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
