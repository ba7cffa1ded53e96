package dev.minidynamo.teaching.simulator;

import dev.minidynamo.teaching.simulator.PlanStep.OfClient;
import dev.minidynamo.teaching.simulator.PlanStep.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The steps of clients that only the plans of the tests have. */
public interface ClientSteps {

    /**
     * Requests that one client sends to a node together.
     *
     * @param deadline null if the client sets no deadline, and waits for its answer
     */
    record Batch(long atMillis, int node, List<Request> lines, @Nullable ClientDeadline deadline)
            implements OfClient {}

    /**
     * The client of a batch sets a deadline, and gives the batch up when that has passed.
     *
     * @param linkMillis how long the batch is on its way to the node
     * @param repetition what the client sends after it has given up, or null
     */
    record ClientDeadline(long linkMillis, @Nullable Batch repetition) {}

    /**
     * A client lists the keys with a prefix, page by page.
     *
     * @param start the lowest key of the list, or empty
     * @param end the key before which the list ends, or empty
     * @param quorum the r of the list; 0 for the default of the cluster
     */
    record Listing(
            long atMillis,
            int node,
            String prefix,
            String start,
            String end,
            boolean reverse,
            int limit,
            boolean strict,
            int quorum,
            boolean withValues,
            boolean complete)
            implements OfClient {}

    /**
     * A client watches a key or a list by long polling, until the end of the plan.
     *
     * @param read a get, or the first page of a list
     * @param waitMillis the longest time for which the node holds each of the client's requests
     */
    record Waiting(OfClient read, long waitMillis) implements OfClient {

        @Override
        public long atMillis() {
            return read.atMillis();
        }

        @Override
        public int node() {
            return read.node();
        }
    }

    /** What a {@link ConditionalClient} does in each of its rounds. */
    enum Recipe {
        /** Reads the key, and replaces the version that it has read. */
        COUNTER,
        /** Creates a value that expires, renews it, and usually deletes it again. */
        LOCK,
        /** Replaces or deletes any value, or creates one, without reading first. */
        BLIND,
        /** Sends a strict write without a condition, and then continues like a counter. */
        RESET
    }

    /**
     * A client that writes one key with conditions, one request after the other.
     *
     * @param firstId the id of its first request, and the seed of its choices
     * @param requests how many requests it sends at most; they have consecutive ids
     */
    record ConditionalClient(
            long atMillis, int firstId, int requests, int node, int key, Recipe recipe)
            implements OfClient {}
}
