package dev.minidynamo.server.replication;

/**
 * The traffic to a peer since this node started: answered batches, the requests in them, and the
 * bytes of the batches and their answers. {@code queuedBytes} is the current size of the queue.
 */
public record Traffic(
        long batches, long requests, long sentBytes, long receivedBytes, long queuedBytes) {

    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0);

    Traffic plus(Traffic other) {
        return new Traffic(
                batches + other.batches,
                requests + other.requests,
                sentBytes + other.sentBytes,
                receivedBytes + other.receivedBytes,
                queuedBytes + other.queuedBytes);
    }
}
