package dev.minidynamo.node.keys;

import dev.minidynamo.client.Json;
import dev.minidynamo.core.coordinator.ReplicaAnswer;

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
        with("type", "about:blank").with("title", HttpStatus.valueOf(status).getReasonPhrase());
        with("status", status).with("detail", detail);
    }

    public static Problem badRequest(String detail) {
        return new Problem(400, detail);
    }

    public static Problem bug() {
        return new Problem(500, "the request failed because of a bug; see the node's log");
    }

    /** Returns a refusal that tells the client to try again. */
    public static Problem retryLater(String detail) {
        return new Problem(503, detail).header(Answers.RETRY_AFTER, "1");
    }

    public static Problem tooLarge(int maxBytes) {
        return new Problem(413, "the body is too large; the limit is " + maxBytes + " bytes")
                .with("maxValueBytes", maxBytes);
    }

    int status() {
        return status;
    }

    Problem with(String name, Object value) {
        details.put(name, value);
        return this;
    }

    /** Adds how many replicas were required for an operation, and how many acknowledged it. */
    Problem after(int required, int acknowledged) {
        return with("required", required).with("acknowledged", acknowledged);
    }

    /** Adds the outcome of the operation and the answers of its replicas. */
    Problem as(String outcome, List<ReplicaAnswer> replicas) {
        return with("outcome", outcome).with("replicas", Answers.replicas(replicas));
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

    /** Sends this problem as the answer of a servlet, unless an answer has already begun. */
    public void send(HttpServletResponse response) throws IOException {
        if (!response.isCommitted()) {
            response.setStatus(status);
            headers.forEach(response::setHeader);
            response.setContentType(CONTENT_TYPE);
            response.getOutputStream().write(Json.MAPPER.writeValueAsBytes(details));
        }
    }
}
