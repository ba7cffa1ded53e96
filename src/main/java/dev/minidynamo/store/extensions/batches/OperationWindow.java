package dev.minidynamo.store.extensions.batches;

import dev.minidynamo.store.ports.Scheduler;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Runs the reads and writes of requests for many keys, a limited number at a time. All such
 * requests of a node share one window, and take turns in it. So they cannot fill the queues and the
 * memory that single requests need (P12).
 */
public final class OperationWindow {

    /** Fills one batch to each peer, so that few HTTP requests carry many operations. */
    private static final int MAX_OPERATIONS = 1024;

    /**
     * The window beside single requests, which wait behind its operations. A new process begins
     * with it too, because Java has not compiled its code yet.
     */
    private static final int MIN_OPERATIONS = 256;

    /** The window grows by one after so many operations. */
    private static final int ENDED_PER_GROWTH = 8;

    /** One read or write. */
    public interface Operation {

        /** Returns the size of the value that it is expected to hold in memory. */
        long bytes();

        /** Starts the operation, which runs {@code end} once, possibly before this returns. */
        void start(Runnable end);
    }

    private final Scheduler scheduler;
    private final long maxBytes;

    /** The requests with waiting operations; the first one has the next turn. */
    private final Deque<Queue<Operation>> turns = new ArrayDeque<>();

    private long endedSinceShrink;
    private int running;
    private long runningBytes;
    private boolean fillScheduled;

    public OperationWindow(Scheduler scheduler, long maxBytes) {
        this.scheduler = scheduler;
        this.maxBytes = maxBytes;
    }

    /** Returns the limit for the values of running operations. One operation can always run. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Goes back to the smallest window, from which it grows again. */
    public void shrink() {
        endedSinceShrink = 0;
    }

    /** Returns the entrance for one request, whose operations start in the order of arrival. */
    public Consumer<Operation> newRequest() {
        Queue<Operation> waiting = new ArrayDeque<>();
        return operation -> {
            if (waiting.isEmpty()) {
                turns.add(waiting);
            }
            waiting.add(operation);
            fillSoon();
        };
    }

    private void fillSoon() {
        if (!fillScheduled && !turns.isEmpty()) {
            fillScheduled = true;
            scheduler.execute(this::fill);
        }
    }

    /** Starts at most one window of operations, even if each of them ends at once. */
    private void fill() {
        fillScheduled = false;
        long size = Math.min(MAX_OPERATIONS, MIN_OPERATIONS + endedSinceShrink / ENDED_PER_GROWTH);
        for (long room = size - running; room > 0 && !turns.isEmpty(); room--) {
            long bytes = turns.element().element().bytes();
            if (running > 0 && runningBytes + bytes > maxBytes) {
                return;
            }
            Queue<Operation> waiting = turns.remove();
            Operation operation = waiting.remove();
            if (!waiting.isEmpty()) {
                turns.add(waiting);
            }
            start(operation, bytes);
        }
    }

    private void start(Operation operation, long bytes) {
        running++;
        runningBytes += bytes;
        Runnable end =
                () -> {
                    endedSinceShrink++;
                    running--;
                    runningBytes -= bytes;
                    fillSoon();
                };
        if (!scheduler.attempt(() -> operation.start(end))) {
            end.run();
        }
    }
}
