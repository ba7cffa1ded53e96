package dev.minidynamo.cli.commands;

import dev.minidynamo.server.config.CommandException;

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
final class OrderedExecutor<T> implements AutoCloseable {

    private static final int AT_ONCE = 16;

    private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    private final SequencedMap<String, Future<T>> underWay = new LinkedHashMap<>();
    private final Consumer<T> consumer;

    OrderedExecutor(Consumer<T> consumer) {
        this.consumer = consumer;
    }

    /**
     * Starts the work for a key. Waits first if earlier work for this key is not finished, or if
     * too many results have not been passed to the consumer yet.
     */
    void begin(String key, Callable<T> work) throws InterruptedException {
        while (underWay.size() == 2 * AT_ONCE || underWay.containsKey(key)) {
            takeFirst();
        }
        underWay.put(key, threads.submit(work));
    }

    /** Waits until all work is finished, and passes its results to the consumer. */
    void finish() throws InterruptedException {
        while (!underWay.isEmpty()) {
            takeFirst();
        }
    }

    private void takeFirst() throws InterruptedException {
        try {
            consumer.accept(underWay.pollFirstEntry().getValue().get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof CommandException refused) {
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
