package dev.minidynamo.server.gate;

import dev.minidynamo.server.http.HttpBodyMemoryBudget;
import dev.minidynamo.server.http.RawRequest;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A request whose whole body is in memory, so that reading it never waits. */
final class BufferedRequest extends Request.Wrapper {

    private static final Pattern OTHER_CHARSET =
            Pattern.compile("(?i); *charset=(?!\"?utf-8)[^;,]*");

    private final HttpBodyMemoryBudget.Reservation memory;
    private final HttpFields headers;
    private Content.Chunk unread;
    private boolean hidesFailures;

    BufferedRequest(Request request, byte[] body, HttpBodyMemoryBudget.Reservation memory) {
        super(request);
        this.memory = memory;
        this.headers = forServlets(request.getHeaders());
        this.unread = Content.Chunk.from(ByteBuffer.wrap(body), true);
        Request sent = Request.unWrap(request);
        HttpURI uri = sent.getHttpURI();
        setAttribute(
                RawRequest.ATTRIBUTE,
                new RawRequest(
                        sent.getMethod(), uri.getPath(), uri.getQuery(), sent.getHeaders(), body));
    }

    /**
     * Removes what the servlets would handle badly. With compression enabled, Jetty would inflate
     * an encoded body without a limit. Spring fails on JSON in most charsets but UTF-8.
     */
    private static HttpFields forServlets(HttpFields sent) {
        String accept = sent.get(HttpHeader.ACCEPT);
        boolean otherCharset =
                accept != null && accept.indexOf(';') >= 0 && OTHER_CHARSET.matcher(accept).find();
        if (!otherCharset && !sent.contains(HttpHeader.CONTENT_ENCODING)) {
            return sent;
        }
        HttpFields.Mutable headers = HttpFields.build(sent).remove(HttpHeader.CONTENT_ENCODING);
        return otherCharset
                ? headers.put(HttpHeader.ACCEPT, OTHER_CHARSET.matcher(accept).replaceAll(""))
                : headers;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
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
