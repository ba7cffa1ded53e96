package dev.minidynamo.web;

import dev.minidynamo.api.JsonMapping;

import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** An answer to a request, before it is sent. */
public final class BufferedResponse {

    /** The only header that is repeated, because browsers read one challenge from each line. */
    static final String CHALLENGE = "WWW-Authenticate";

    private static final byte[] EMPTY_BODY = {};

    private final int status;
    private final List<String> headers = new ArrayList<>(8);
    private @Nullable String contentType;
    private byte[] body = EMPTY_BODY;

    public BufferedResponse(int status) {
        this.status = status;
    }

    public int status() {
        return status;
    }

    /** Returns a header, or an empty text if it is missing. */
    public String header(String name) {
        for (int i = 0; i < headers.size(); i += 2) {
            if (headers.get(i).equals(name)) {
                return headers.get(i + 1);
            }
        }
        return "";
    }

    public BufferedResponse header(String name, String value) {
        headers.add(name);
        headers.add(value);
        return this;
    }

    public BufferedResponse headersOf(BufferedResponse other) {
        headers.addAll(other.headers);
        return this;
    }

    public BufferedResponse body(String type, byte[] bytes) {
        contentType = type;
        body = bytes;
        return this;
    }

    public BufferedResponse json(Object value) {
        return body("application/json", JsonMapping.MAPPER.writeValueAsBytes(value));
    }

    /** Sends this answer; does not wait until the client has read it. */
    public void send(Response response, Callback callback) {
        response.setStatus(status);
        for (int i = 0; i < headers.size(); i += 2) {
            if (headers.get(i).equals(CHALLENGE)) {
                response.getHeaders().add(CHALLENGE, headers.get(i + 1));
            } else {
                response.getHeaders().put(headers.get(i), headers.get(i + 1));
            }
        }
        if (contentType != null) {
            response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        }
        response.write(true, ByteBuffer.wrap(body), callback);
    }

    /** Sends this answer as the response of a servlet, unless a response has already begun. */
    public void send(HttpServletResponse response) throws IOException {
        if (!response.isCommitted()) {
            response.setStatus(status);
            for (int i = 0; i < headers.size(); i += 2) {
                if (headers.get(i).equals(CHALLENGE)) {
                    response.addHeader(CHALLENGE, headers.get(i + 1));
                } else {
                    response.setHeader(headers.get(i), headers.get(i + 1));
                }
            }
            response.setContentType(contentType);
            response.getOutputStream().write(body);
        }
    }
}
