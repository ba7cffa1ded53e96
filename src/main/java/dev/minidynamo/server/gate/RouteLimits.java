package dev.minidynamo.server.gate;

import static dev.minidynamo.server.http.HttpBodyMemoryBudget.SMALL_BODY_BYTES;

import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.HttpBodyMemoryBudget;

/**
 * The limits of one {@link NodeRoute}. Each route has memory of its own, so that clients cannot
 * hold up the batches of other nodes, and a client without a token cannot hold up one with a token.
 *
 * @param responseBudget the memory for responses that clients are still reading
 */
record RouteLimits(BodyLimits body, HttpBodyMemoryBudget responseBudget) {

    private static final int MAX_BATCH_BYTES = 64 << 20;

    /** The size of a list of keys from the dashboard. */
    private static final int MAX_KEY_LIST_BYTES = 128 << 10;

    static RouteLimits of(NodeRoute route, ApiOptions options) {
        long heap = Runtime.getRuntime().maxMemory();
        int maxValueBytes = options.limits().maxValueBytes();
        int timeoutMillis = options.timeouts().bodyMillis();
        long bufferedBytes = options.limits().maxBufferedBytes();
        // Small values are written even while large ones use the memory, if 1,024 of them fit.
        int smallValueBytes = (int) Math.min(SMALL_BODY_BYTES, bufferedBytes / 1024);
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
                            heap / 4, (int) Math.min(MAX_BATCH_BYTES, heap / 4), timeoutMillis);
            case CONTENTS -> withSharedBudget(heap / 32, MAX_KEY_LIST_BYTES, timeoutMillis);
            case PUBLIC -> withSharedBudget(heap / 32, SMALL_BODY_BYTES, timeoutMillis);
            // A value can be Base64 in JSON.
            case OTHER ->
                    withSharedBudget(
                            heap / 32, 2 * maxValueBytes + SMALL_BODY_BYTES, timeoutMillis);
        };
    }

    /**
     * Returns these limits for a body of up to {@code maxBytes}, or of any size if this is
     * negative. The body is kept in memory, so an eighth of the heap is the most.
     */
    RouteLimits forUploads(long maxBytes) {
        long heapLimit = Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE / 2);
        int allowed = (int) (maxBytes < 0 ? heapLimit : Math.min(maxBytes, heapLimit));
        return new RouteLimits(
                new BodyLimits(allowed, body.timeoutMillis(), body.budget()), responseBudget);
    }

    /** Returns limits with one budget for the bodies of requests and of responses. */
    private static RouteLimits withSharedBudget(
            long memoryBytes, int maxBodyBytes, int timeoutMillis) {
        HttpBodyMemoryBudget budget = new HttpBodyMemoryBudget(memoryBytes, SMALL_BODY_BYTES);
        return new RouteLimits(new BodyLimits(maxBodyBytes, timeoutMillis, budget), budget);
    }
}
