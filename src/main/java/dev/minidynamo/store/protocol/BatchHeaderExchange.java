package dev.minidynamo.store.protocol;

/**
 * Provides the header of a node's messages, and processes the headers that its peers send. Called
 * on the event loop.
 */
public interface BatchHeaderExchange {

    /** Returns the header for a new batch. */
    BatchHeader header();

    /** Returns the fingerprint of the node's current ring. */
    default long ringFingerprint() {
        return header().ringFingerprint();
    }

    /**
     * Processes the header of a peer's message. Above all, it advances this node's hybrid logical
     * clock.
     *
     * @param process the name that the peer's process has given itself at its start, or empty
     */
    void observe(BatchHeader peer, String process);

    /**
     * Processes the header of a batch of requests, and returns the handler for these requests. A
     * node ignores the header, and restricts {@code handler}, if the process has been replaced.
     */
    default RequestHandler admit(RequestBatch batch, String process, RequestHandler handler) {
        observe(batch.header(), process);
        return handler;
    }

    /** Returns a short description of this node's ring, for a peer whose ring differs. */
    String ringDescription();
}
