package dev.minidynamo.server.gate;

import static dev.minidynamo.web.HttpBodyMemoryBudget.SMALL_BODY_BYTES;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.HttpBodyMemoryBudget;
import dev.minidynamo.web.gate.BodyLimits;

/**
 * The limits of one {@link NodeRoute}. Each route has memory of its own, so that clients cannot
 * hold up the batches of other nodes, and a client without a token cannot hold up one with a token.
 *
 * @param responseBudget the memory for responses that clients are still reading
 */
record RouteLimits(BodyLimits body, HttpBodyMemoryBudget responseBudget) {

    /**
     * The maximum size of a batch from another node. Real batches are far smaller; the limit only
     * keeps a faulty sender from filling the heap.
     */
    private static final int MAX_BATCH_BYTES = 64 << 20;

    /** The maximum size of a request body in which the dashboard lists keys. */
    private static final int MAX_KEY_LIST_BYTES = 128 << 10;

    /**
     * The batches from other nodes may use a quarter of the heap, because they carry the writes of
     * all peers.
     */
    private static final int BATCH_HEAP_DIVISOR = 4;

    /**
     * The batches of clients may use a sixteenth of the heap. Batches that wait for a thread count
     * too.
     */
    private static final int KEY_BATCH_HEAP_DIVISOR = 16;

    /** Each route without much traffic may use a thirty-second of the heap. */
    private static final int MINOR_ROUTE_HEAP_DIVISOR = 32;

    /** An upload is kept in memory, so it may have at most an eighth of the heap. */
    private static final int UPLOAD_HEAP_DIVISOR = 8;

    /**
     * A small value is accepted even while large values use all the memory for bodies. A value
     * counts as small only if at least this many values of its size fit into that memory.
     */
    private static final int SMALL_VALUES_THAT_FIT = 1024;

    static RouteLimits of(NodeRoute route, ApiOptions options) {
        long heap = Runtime.getRuntime().maxMemory();
        int maxValueBytes = options.limits().maxValueBytes();
        int timeoutMillis = options.timeouts().bodyMillis();
        long bufferedBytes = options.limits().maxBufferedBytes();
        long batchBytes = heap / BATCH_HEAP_DIVISOR;
        long minorRouteBytes = heap / MINOR_ROUTE_HEAP_DIVISOR;
        int smallValueBytes =
                (int) Math.min(SMALL_BODY_BYTES, bufferedBytes / SMALL_VALUES_THAT_FIT);
        return switch (route) {
            case KEYS ->
                    new RouteLimits(
                            new BodyLimits(
                                    maxValueBytes,
                                    timeoutMillis,
                                    new HttpBodyMemoryBudget(bufferedBytes, smallValueBytes)),
                            new HttpBodyMemoryBudget(bufferedBytes, SMALL_BODY_BYTES));
            case BATCHES ->
                    withSharedBudget(
                            batchBytes, (int) Math.min(MAX_BATCH_BYTES, batchBytes), timeoutMillis);
            case CONTENTS -> withSharedBudget(minorRouteBytes, MAX_KEY_LIST_BYTES, timeoutMillis);
            case PUBLIC -> withSharedBudget(minorRouteBytes, SMALL_BODY_BYTES, timeoutMillis);
            // The limit is twice the size of a value, because a JSON body can contain the value in
            // Base64.
            case OTHER ->
                    withSharedBudget(
                            minorRouteBytes, 2 * maxValueBytes + SMALL_BODY_BYTES, timeoutMillis);
        };
    }

    /**
     * Returns a copy of these limits that allows a body of up to {@code maxBytes}. A negative
     * number means any size. In both cases, the body may not exceed the share of the heap for
     * uploads.
     */
    RouteLimits forUploads(long maxBytes) {
        long heapLimit =
                Math.min(
                        Runtime.getRuntime().maxMemory() / UPLOAD_HEAP_DIVISOR,
                        Integer.MAX_VALUE / 2);
        int allowed = (int) (maxBytes < 0 ? heapLimit : Math.min(maxBytes, heapLimit));
        return new RouteLimits(
                new BodyLimits(allowed, body.timeoutMillis(), body.budget()), responseBudget);
    }

    /** Returns these limits for {@code POST /kv}, whose bodies have memory of their own. */
    RouteLimits forKeyBatches() {
        long memoryBytes = Runtime.getRuntime().maxMemory() / KEY_BATCH_HEAP_DIVISOR;
        return new RouteLimits(
                new BodyLimits(
                        KeyLimits.MAX_BATCH_BYTES,
                        body.timeoutMillis(),
                        new HttpBodyMemoryBudget(memoryBytes, SMALL_BODY_BYTES)),
                responseBudget);
    }

    /** Returns limits with one budget for the bodies of requests and of responses. */
    private static RouteLimits withSharedBudget(
            long memoryBytes, int maxBodyBytes, int timeoutMillis) {
        HttpBodyMemoryBudget budget = new HttpBodyMemoryBudget(memoryBytes, SMALL_BODY_BYTES);
        return new RouteLimits(new BodyLimits(maxBodyBytes, timeoutMillis, budget), budget);
    }
}
