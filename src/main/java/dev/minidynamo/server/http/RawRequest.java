package dev.minidynamo.server.http;

import jakarta.servlet.http.HttpServletRequest;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Collections;

/**
 * A request as the client sent it, with its whole body. Servlet filters can rewrite the path of a
 * request or read its body as a form; neither changes this record.
 *
 * @param path the path, not decoded and not normalised
 * @param query the query, not decoded
 */
public record RawRequest(
        String method, String path, @Nullable String query, HttpFields headers, byte[] body) {

    /** The request attribute in which the gate passes this record to the servlets. */
    public static final String ATTRIBUTE = RawRequest.class.getName();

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
                request.getQueryString(),
                headers,
                request.getInputStream().readAllBytes());
    }
}
