package dev.minidynamo.server.http;

import dev.minidynamo.client.Explained;
import dev.minidynamo.client.Json;

import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An error answer with problem details (RFC 9457). It is thrown to end a request, and has no stack
 * trace.
 */
public final class Problem extends RuntimeException {

    public static final String CONTENT_TYPE = "application/problem+json";

    public static final String RETRY_AFTER = "Retry-After";

    private static final int MAX_EXCERPT_CHARS = 200;
    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient Map<String, Object> details = new LinkedHashMap<>();
    private final transient Map<String, String> headers = new LinkedHashMap<>();

    /**
     * @param detail a sentence for users: what was wrong, and what is valid
     */
    public Problem(int status, String detail) {
        super(detail, null, false, false);
        this.status = status;
        with("type", "about:blank").with("title", title(status));
        with("status", status).with("detail", detail);
    }

    private static String title(int status) {
        HttpStatus known = HttpStatus.resolve(status);
        return known == null ? "Error" : known.getReasonPhrase();
    }

    public static Problem badRequest(String detail) {
        return new Problem(400, detail);
    }

    public static Problem badForm() {
        return badRequest("the query or the form cannot be parsed");
    }

    public static Problem bug() {
        return new Problem(500, "the request failed because of a bug; see the node's log");
    }

    /** Returns a refusal that tells the client to try again. */
    public static Problem retryLater(String detail) {
        return new Problem(503, detail).header(RETRY_AFTER, "1");
    }

    public static Problem tooLarge(int maxBytes) {
        return new Problem(413, "the body is too large; the limit is " + maxBytes + " bytes")
                .with("maxValueBytes", maxBytes);
    }

    /** Returns a refusal of an operation by this node, before any replica was asked. */
    public static Problem rejected(String detail, int required) {
        return retryLater(detail).after(required, 0).as("rejected", List.of());
    }

    /** Returns as much of a client's text as an error may repeat. */
    public static String excerpt(@Nullable String sent) {
        String text = String.valueOf(sent);
        return text.codePointCount(0, text.length()) <= MAX_EXCERPT_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_EXCERPT_CHARS)) + "…";
    }

    public int status() {
        return status;
    }

    public Problem with(String name, Object value) {
        details.put(name, value);
        return this;
    }

    /** Adds how many replicas were required for an operation, and how many acknowledged it. */
    public Problem after(int required, int acknowledged) {
        return with("required", required).with("acknowledged", acknowledged);
    }

    /** Adds the outcome of the operation and the answers of its replicas. */
    public Problem as(String outcome, List<Explained.Replica> replicas) {
        return with("outcome", outcome).with("replicas", replicas);
    }

    public Problem header(String name, @Nullable String value) {
        if (value != null) {
            headers.put(name, value);
        }
        return this;
    }

    public HttpAnswer answer() {
        HttpAnswer answer = new HttpAnswer(status);
        headers.forEach(answer::header);
        return answer.body(CONTENT_TYPE, Json.MAPPER.writeValueAsBytes(details));
    }

    public void send(HttpServletResponse response) throws IOException {
        answer().send(response);
    }
}
