package dev.minidynamo.server.metrics;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.ports.Scheduler;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Provides the latest {@link NodeStatusSample} of the node. A sample is taken on the event loop at
 * most once a second, however many metrics are read. So metrics do not slow down requests, and the
 * values of one scrape are consistent.
 */
final class NodeStatusSampler {

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long HUNG_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long TIMEOUT_MILLIS = 500;

    private final EventLoopCaller loop;
    private final Supplier<NodeStatusSample> look;
    private final LongSupplier nanos;
    private @Nullable NodeStatusSample last;
    private long takenNanos;
    private boolean silent;
    private long silentSinceNanos;

    NodeStatusSampler(Scheduler loop, Supplier<NodeStatusSample> look, LongSupplier nanos) {
        this.loop = new EventLoopCaller(loop, TIMEOUT_MILLIS);
        this.look = look;
        this.nanos = nanos;
    }

    /**
     * Returns the latest sample. While the event loop does not answer, this is an old one, or null
     * if there has been none yet.
     */
    synchronized @Nullable NodeStatusSample latest() {
        if (last == null || nanos.getAsLong() - takenNanos > FRESH_NANOS) {
            long askedAt = nanos.getAsLong();
            NodeStatusSample fresh = take();
            if (fresh != null) {
                last = fresh;
            } else if (!silent) {
                silentSinceNanos = askedAt;
            }
            silent = fresh == null;
            takenNanos = nanos.getAsLong();
        }
        return last;
    }

    /** Returns the latest sample, or null if the loop has not answered for some seconds. */
    synchronized @Nullable NodeStatusSample latestUnlessHung() {
        NodeStatusSample sample = latest();
        return silent && nanos.getAsLong() - silentSinceNanos > HUNG_NANOS ? null : sample;
    }

    private @Nullable NodeStatusSample take() {
        try {
            return loop.call(look);
        } catch (RuntimeException late) {
            return null;
        }
    }
}
