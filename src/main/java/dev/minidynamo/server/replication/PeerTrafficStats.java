package dev.minidynamo.server.replication;

/**
 * The traffic to a peer since this node started: answered batches, the requests in them, and the
 * bytes of the batches and their answers. {@code queuedBytes} is the current size of the queue.
 */
public record PeerTrafficStats(
        long batches, long requests, long sentBytes, long receivedBytes, long queuedBytes) {

    public static final PeerTrafficStats NONE = new PeerTrafficStats(0, 0, 0, 0, 0);

    PeerTrafficStats plus(PeerTrafficStats other) {
        return new PeerTrafficStats(
                batches + other.batches,
                requests + other.requests,
                sentBytes + other.sentBytes,
                receivedBytes + other.receivedBytes,
                queuedBytes + other.queuedBytes);
    }
}
