package dev.minidynamo.client.bulk;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.ClientRuntime;
import dev.minidynamo.store.model.Key;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Runs single requests for many keys concurrently, for nodes of older releases. Passes their
 * results to a consumer in the order in which the requests were started. The number and the bytes
 * of unfinished requests are limited.
 */
final class OrderedExecutor<T> implements AutoCloseable {

    /**
     * The maximum number of concurrent requests. It is high enough that a node can sync several
     * writes to disk at once, and too low to overload the node.
     */
    private static final int MAX_REQUESTS = 16;

    /**
     * The maximum total size of the unfinished requests. It is low, because each value is copied
     * several times on its way, and the heap may be as small as 96 MiB.
     */
    private static final long MAX_BYTES = 4 << 20;

    private record Pending<T>(Future<T> result, long bytes) {}

    private final ClientRuntime runtime;
    private final SequencedMap<Key, Pending<T>> pending = new LinkedHashMap<>();
    private final Consumer<T> consumer;
    private long pendingBytes;

    OrderedExecutor(ClientRuntime runtime, Consumer<T> consumer) {
        this.runtime = runtime;
        this.consumer = consumer;
    }

    /** Waits until earlier work for a key has ended, and until there is room for a value. */
    void makeRoom(Key key, long bytes) {
        while (pending.size() == MAX_REQUESTS
                || pending.containsKey(key)
                || (!pending.isEmpty() && pendingBytes + bytes > MAX_BYTES)) {
            consumeFirst();
        }
    }

    /** Starts the work for a key, once there is {@linkplain #makeRoom room}. */
    void submit(Key key, long bytes, Callable<T> work) {
        makeRoom(key, bytes);
        pending.put(key, new Pending<>(runtime.start(work), bytes));
        pendingBytes += bytes;
    }

    /** Waits until all work is finished, and passes its results to the consumer. */
    void finish() {
        while (!pending.isEmpty()) {
            consumeFirst();
        }
    }

    private void consumeFirst() {
        T result = resultOf(pending.firstEntry().getValue().result);
        pendingBytes -= pending.pollFirstEntry().getValue().bytes;
        consumer.accept(result);
    }

    /** Waits for work on another thread, and throws what it has thrown. */
    static <T> T resultOf(Future<T> work) {
        try {
            return work.get();
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        } catch (ExecutionException e) {
            throw causeOf(e);
        }
    }

    static RuntimeException causeOf(ExecutionException failure) {
        if (failure.getCause() instanceof Error error) {
            throw error;
        }
        return failure.getCause() instanceof RuntimeException cause
                ? cause
                : new IllegalStateException(failure.getCause());
    }

    @Override
    public void close() {
        pending.values().forEach(work -> work.result.cancel(true));
    }
}
