package dev.minidynamo.node.gate;

import dev.minidynamo.node.keys.MemoryBudget;
import dev.minidynamo.node.keys.RawRequest;

import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A request whose whole body is in memory, so that reading it never waits. */
final class BufferedRequest extends Request.Wrapper {

    private final MemoryBudget.Reservation memory;
    private Content.Chunk unread;
    private boolean hidesFailures;

    BufferedRequest(Request request, byte[] body, MemoryBudget.Reservation memory) {
        super(request);
        this.memory = memory;
        this.unread = Content.Chunk.from(ByteBuffer.wrap(body), true);
        Request sent = Request.unWrap(request);
        HttpURI uri = sent.getHttpURI();
        setAttribute(
                RawRequest.ATTRIBUTE,
                new RawRequest(
                        sent.getMethod(), uri.getPath(), uri.getQuery(), sent.getHeaders(), body));
    }

    @Override
    public Content.Chunk read() {
        Content.Chunk chunk = unread;
        unread = Content.Chunk.EOF;
        return chunk;
    }

    /**
     * Keeps the servlets from being told that the connection has failed. Jetty would then end the
     * request on another thread, while the event loop is still going to write its response.
     */
    void hideFailures() {
        hidesFailures = true;
    }

    @Override
    public void addFailureListener(Consumer<Throwable> listener) {
        if (!hidesFailures) {
            super.addFailureListener(listener);
        }
    }

    /** Frees the body, which a client that reads its response slowly would keep in memory. */
    void release() {
        unread = Content.Chunk.EOF;
        removeAttribute(RawRequest.ATTRIBUTE);
        memory.release();
    }
}
