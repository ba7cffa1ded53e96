package dev.minidynamo.store.protocol;

import java.util.List;

/** A message from one node to another: several requests, each with its remaining timeout. */
public record RequestBatch(BatchHeader header, List<Item> items) {

    /**
     * One request.
     *
     * @param timeoutMillis the time for which the sender will still wait for the reply; at least 0
     */
    public record Item(int timeoutMillis, Transport.Priority priority, Request request) {}
}
