package dev.minidynamo.web;

import dev.minidynamo.api.Credential;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.RequestOutcome;

import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.http.HttpException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.io.IOException;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An error answer with problem details (RFC 9457). It is thrown to end a request, and has no stack
 * trace.
 */
public final class ProblemException extends RuntimeException {

    public static final String CONTENT_TYPE = "application/problem+json";

    public static final String RETRY_AFTER = "Retry-After";

    /**
     * The maximum length of a client's text that an error quotes. It is enough to recognise the
     * text, and keeps the answer short.
     */
    private static final int MAX_EXCERPT_CHARS = 200;

    private static final String REALM = "realm=\"Mini Dynamo\"";

    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient Map<String, Object> details = new LinkedHashMap<>();
    private final transient Map<String, String> headers = new LinkedHashMap<>();
    private final transient List<String> challenges = new ArrayList<>();
    private @Nullable String page;

    /**
     * @param detail a sentence for users: what was wrong, and what is valid
     */
    public ProblemException(int status, String detail) {
        super(detail, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.status = status;
        with("type", "about:blank").with("title", title(status));
        with("status", status).with("detail", detail);
    }

    private static String title(int status) {
        HttpStatus known = HttpStatus.resolve(status);
        return known == null ? "Error" : known.getReasonPhrase();
    }

    public static ProblemException badRequest(String detail) {
        return new ProblemException(400, detail);
    }

    public static ProblemException badForm() {
        return badRequest("the query or the form cannot be parsed");
    }

    /** Whether Jetty has thrown an exception because it cannot parse a query or form. */
    public static boolean isBadForm(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> false;
            case UnsupportedCharsetException _, IllegalCharsetNameException _ -> true;
            case HttpException jetty -> jetty.getCode() / 100 == 4;
            default -> isBadForm(failure.getCause());
        };
    }

    /**
     * Returns the refusal of a request that lacks a bearer token or has a wrong one (RFC 6750, §3).
     *
     * @param authorization the request's header {@code Authorization}
     */
    public static ProblemException unauthorized(Credential needed, @Nullable String authorization) {
        boolean wrong = AuthorizationHeader.of(authorization, "Bearer") != null;
        String fault = wrong ? "the bearer token is wrong; " : "the bearer token is missing; ";
        ProblemException refusal = new ProblemException(401, fault + needed.demand());
        refusal.challenges.add("Bearer " + REALM + (wrong ? ", error=\"invalid_token\"" : ""));
        return refusal;
    }

    /**
     * Like {@link #unauthorized}, for a server that also accepts the secret as a password.
     *
     * @param page whether the client is a browser, which gets a page instead of JSON
     */
    public static ProblemException notLoggedIn(
            Credential needed, @Nullable String authorization, boolean page) {
        ProblemException refusal = unauthorized(needed, authorization);
        refusal.challenges.addFirst("Basic " + REALM + ", charset=\"UTF-8\"");
        boolean wrong = AuthorizationHeader.of(authorization, "Basic") != null;
        if (page) {
            refusal.page = loginPage(wrong ? "wrong" : "missing");
        }
        String detail = wrong ? "the password is wrong; " + needed.demand() : refusal.getMessage();
        return refusal.with(
                "detail", detail + ", or log in with any user name and the secret as the password");
    }

    /** The page has no style sheet, because that would need the password too. */
    private static String loginPage(String fault) {
        return """
        <!DOCTYPE html>
        <html lang="en">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <title>The password is %1$s · Mini Dynamo</title>
        <main>
        <h1>The password is %1$s</h1>
        <p>Log in with any user name. The password is the secret of the cluster
        (<code>DYNAMO_SECRET</code>), and not the API token.</p>
        <p>Reload this page to log in.</p>
        </main>
        </html>
        """
                .formatted(fault);
    }

    public static ProblemException bug() {
        return new ProblemException(500, "the request failed because of a bug; see the node's log");
    }

    /** Returns a refusal that tells the client to try again. */
    public static ProblemException retryLater(String detail) {
        return new ProblemException(503, detail).header(RETRY_AFTER, "1");
    }

    public static ProblemException tooLarge(int maxBytes) {
        return new ProblemException(
                413, "the body is too large; the limit is " + maxBytes + " bytes");
    }

    /** Like {@link #tooLarge}, for the limit that the setting {@code max-value-bytes} sets. */
    public static ProblemException valueTooLarge(int maxValueBytes) {
        return tooLarge(maxValueBytes).with("maxValueBytes", maxValueBytes);
    }

    /** Returns a refusal of an operation by this node, before any replica was asked. */
    public static ProblemException rejected(String detail, int required) {
        return retryLater(detail)
                .withQuorum(required, 0)
                .withOutcome(RequestOutcome.REJECTED, List.of());
    }

    /** Returns a text from the client for quoting in an error, shortened if it is long. */
    public static String excerpt(@Nullable String sent) {
        String text = String.valueOf(sent);
        return text.codePointCount(0, text.length()) <= MAX_EXCERPT_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_EXCERPT_CHARS)) + "…";
    }

    public int status() {
        return status;
    }

    public ProblemException with(String name, Object value) {
        details.put(name, value);
        return this;
    }

    /** Adds how many replicas were required for an operation, and how many acknowledged it. */
    public ProblemException withQuorum(int required, int acknowledged) {
        return with("required", required).with("acknowledged", acknowledged);
    }

    /** Adds the outcome of the operation and the answers of its replicas. */
    public ProblemException withOutcome(
            RequestOutcome outcome, List<ExplainResponse.Replica> replicas) {
        return with("outcome", outcome.word()).with("replicas", replicas);
    }

    public ProblemException header(String name, @Nullable String value) {
        if (value != null) {
            headers.put(name, value);
        }
        return this;
    }

    public BufferedResponse toResponse() {
        BufferedResponse response = new BufferedResponse(status);
        headers.forEach(response::header);
        challenges.forEach(challenge -> response.header(BufferedResponse.CHALLENGE, challenge));
        return page == null
                ? response.body(CONTENT_TYPE, JsonMapping.MAPPER.writeValueAsBytes(details))
                : response.body("text/html;charset=utf-8", page.getBytes(StandardCharsets.UTF_8));
    }

    public void send(HttpServletResponse response) throws IOException {
        toResponse().send(response);
    }
}
