package dev.minidynamo.web.gate;

import dev.minidynamo.web.HttpBodyMemoryBudget;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.RawRequest;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.springframework.util.StringUtils;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A request whose whole body is in memory, so that reading it never waits. */
public final class BufferedRequest extends Request.Wrapper {

    private static final Pattern OTHER_CHARSET =
            Pattern.compile("(?i); *charset=(?!\"?utf-8)[^;,]*");

    private final HttpBodyMemoryBudget.Reservation reservation;
    private HttpFields headers;
    private Content.Chunk unread;
    private boolean hidesFailures;

    BufferedRequest(
            Request request,
            RawRequest head,
            byte[] body,
            HttpBodyMemoryBudget.Reservation reservation) {
        super(request);
        this.reservation = reservation;
        this.unread = Content.Chunk.from(ByteBuffer.wrap(body), true);
        setRaw(new RawRequest(head.method(), head.path(), head.query(), head.headers(), body));
    }

    private void setRaw(RawRequest raw) {
        setAttribute(RawRequest.ATTRIBUTE, raw);
        HttpFields sent = getWrapped().getHeaders();
        headers = KeyRoute.isForOneKey(raw) ? forKeys(sent) : forServlets(sent);
    }

    /**
     * Removes the parts of headers that the servlets would handle badly. {@code Content-Encoding}
     * is removed because, with compression enabled, Jetty would inflate the body without a limit. A
     * charset other than UTF-8 is removed from {@code Accept}, because Spring fails to write JSON
     * in most other charsets.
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

    /**
     * Keeps the servlets from treating a value as anything but bytes. A multipart value would be
     * parsed as an upload. A compressed response would get an ETag that is not its version, so
     * conditions would fail. Both would also occupy the event loop.
     */
    private static HttpFields forKeys(HttpFields sent) {
        HttpFields headers = forServlets(sent);
        if (isMultipart(headers)) {
            headers = HttpFields.build(headers).remove(HttpHeader.CONTENT_TYPE);
        }
        return headers.contains(HttpHeader.ACCEPT_ENCODING)
                ? HttpFields.build(headers).remove(HttpHeader.ACCEPT_ENCODING)
                : headers;
    }

    public static boolean isMultipart(HttpFields headers) {
        return StringUtils.startsWithIgnoreCase(headers.get(HttpHeader.CONTENT_TYPE), "multipart/");
    }

    /**
     * Returns the method, but renames {@code TRACE} so that the servlets do not recognise it; they
     * would answer it by echoing the headers of the request. Spring refuses the unknown method, and
     * lists the methods that the route allows.
     */
    @Override
    public String getMethod() {
        String method = super.getMethod();
        return method.equals("TRACE") ? "trace" : method;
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
    public void hideFailures() {
        hidesFailures = true;
    }

    @Override
    public void addFailureListener(Consumer<Throwable> listener) {
        if (!hidesFailures) {
            super.addFailureListener(listener);
        }
    }

    /** Removes a prefix from the path of the {@link RawRequest}. */
    public void removeContextPath(String prefix) {
        RawRequest raw = (RawRequest) getAttribute(RawRequest.ATTRIBUTE);
        String path = raw.path().substring(prefix.length());
        setRaw(new RawRequest(raw.method(), path, raw.query(), raw.headers(), raw.body()));
    }

    /**
     * Frees the body of the request. Otherwise, it would stay in memory for as long as a slow
     * client takes to read the response.
     */
    public void release() {
        unread = Content.Chunk.EOF;
        removeAttribute(RawRequest.ATTRIBUTE);
        reservation.release();
    }
}
