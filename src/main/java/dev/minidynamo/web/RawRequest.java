package dev.minidynamo.web;

import jakarta.servlet.http.HttpServletRequest;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Collections;

/**
 * A request as the client sent it, with its whole body. Servlet filters can rewrite the path of a
 * request or read its body as a form; neither changes this record.
 *
 * @param path the path, not decoded and not normalised
 */
public record RawRequest(
        String method, String path, QueryParameters query, HttpFields headers, byte[] body) {

    /** The request attribute in which the gate passes this record to the servlets. */
    public static final String ATTRIBUTE = RawRequest.class.getName();

    /** Returns a request that has reached a gate, without its body. */
    public static RawRequest headOf(Request request) {
        Request sent = Request.unWrap(request);
        HttpURI uri = sent.getHttpURI();
        QueryParameters query = new QueryParameters(uri.getQuery());
        return new RawRequest(
                sent.getMethod(), uri.getPath(), query, sent.getHeaders(), BufferUtil.EMPTY_BYTES);
    }

    /** Returns what the gate has read. Without a gate, as with MockMvc, reads the request. */
    public static RawRequest of(HttpServletRequest request) throws IOException {
        if (request.getAttribute(ATTRIBUTE) instanceof RawRequest raw) {
            return raw;
        }
        HttpFields.Mutable headers = HttpFields.build();
        for (String name : Collections.list(request.getHeaderNames())) {
            Collections.list(request.getHeaders(name)).forEach(value -> headers.add(name, value));
        }
        return new RawRequest(
                request.getMethod(),
                request.getRequestURI(),
                new QueryParameters(request.getQueryString()),
                headers,
                request.getInputStream().readAllBytes());
    }

    /**
     * Whether an {@code Accept} header comes from a browser that opens the URL as a page. It then
     * begins with HTML and XHTML. HTML alone is not enough, because some other programs accept it
     * too.
     */
    public static boolean isFromBrowser(@Nullable String accept) {
        return accept != null
                && accept.replace(" ", "").startsWith("text/html,application/xhtml+xml,");
    }

    public boolean reads() {
        return method.equals("GET") || method.equals("HEAD");
    }
}
