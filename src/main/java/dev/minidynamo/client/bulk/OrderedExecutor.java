package dev.minidynamo.client.bulk;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.store.model.Key;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Runs single requests for many keys concurrently, for nodes of older releases. Passes their
 * results to a consumer in the order in which the requests were started. The number and the bytes
 * of unfinished requests are limited.
 */
final class OrderedExecutor<T> implements AutoCloseable {

    /** Enough concurrent requests to share the syncs of a node, without overloading it. */
    private static final int THREADS = 16;

    /** Each value is copied several times on its way, and the heap may have 96 MiB. */
    private static final long MAX_BYTES = 4 << 20;

    private record Pending<T>(Future<T> result, long bytes) {}

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final SequencedMap<Key, Pending<T>> pending = new LinkedHashMap<>();
    private final Consumer<T> consumer;
    private long pendingBytes;

    OrderedExecutor(Consumer<T> consumer) {
        this.consumer = consumer;
    }

    /** Waits until earlier work for a key has ended, and until there is room for a value. */
    void makeRoom(Key key, long bytes) {
        while (pending.size() == 2 * THREADS
                || pending.containsKey(key)
                || (!pending.isEmpty() && pendingBytes + bytes > MAX_BYTES)) {
            consumeFirst();
        }
    }

    /** Starts the work for a key, once there is {@linkplain #makeRoom room}. */
    void submit(Key key, long bytes, Callable<T> work) {
        makeRoom(key, bytes);
        pending.put(key, new Pending<>(threads.submit(work), bytes));
        pendingBytes += bytes;
    }

    /** Waits until all work is finished, and passes its results to the consumer. */
    void finish() {
        while (!pending.isEmpty()) {
            consumeFirst();
        }
    }

    private void consumeFirst() {
        Pending<T> first = pending.pollFirstEntry().getValue();
        pendingBytes -= first.bytes;
        consumer.accept(resultOf(first.result));
    }

    /** Waits for work on another thread, and throws what it has thrown. */
    static <T> T resultOf(Future<T> work) {
        try {
            return work.get();
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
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
