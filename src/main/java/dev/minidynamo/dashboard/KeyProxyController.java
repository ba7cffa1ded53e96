package dev.minidynamo.dashboard;

import static org.springframework.web.bind.annotation.RequestMethod.DELETE;
import static org.springframework.web.bind.annotation.RequestMethod.GET;
import static org.springframework.web.bind.annotation.RequestMethod.HEAD;
import static org.springframework.web.bind.annotation.RequestMethod.OPTIONS;
import static org.springframework.web.bind.annotation.RequestMethod.PATCH;
import static org.springframework.web.bind.annotation.RequestMethod.POST;
import static org.springframework.web.bind.annotation.RequestMethod.PUT;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.process.ControlAccessFilter;
import dev.minidynamo.server.http.HostAndOriginCheck;
import dev.minidynamo.server.http.HttpBodyMemoryBudget;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.server.http.RawRequest;
import dev.minidynamo.server.kv.UriKeyParser;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.http.HttpField;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.util.UriUtils;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Passes requests for {@code /kv} on to a node that is up. The node checks their token, origin and
 * size. A dashboard that has asked for the secret sends the API token in place of the secret.
 */
@Controller
final class KeyProxyController {

    /** Each request in progress can hold a whole value in memory. */
    static final int MAX_REQUESTS = 16;

    /** The limit for all responses that clients are still reading. */
    static final int MAX_RESPONSE_BYTES = 16 << 20;

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(2);

    /** Longer than the longest timeout that a client can choose. */
    private static final Duration TIMEOUT = Duration.ofSeconds(65);

    /** The headers that belong to one connection or to the dashboard. */
    private static final Pattern NOT_PASSED_ON =
            Pattern.compile(
                    "(?i)connection|keep-alive|te|trailer|transfer-encoding|upgrade|http2-settings"
                            + "|expect|proxy-.*|host|cookie|date|content-length");

    /** What Jetty accepts in a path or query, but {@link URI} does not. */
    private static final Pattern NOT_IN_URI = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]+");

    private final ClusterPoller poller;
    private final NodeClient http;
    private final ControlAccessFilter guard;
    private final Semaphore places = new Semaphore(MAX_REQUESTS, true);
    private final HttpBodyMemoryBudget responses =
            new HttpBodyMemoryBudget(MAX_RESPONSE_BYTES, HttpBodyMemoryBudget.SMALL_BODY_BYTES);

    KeyProxyController(ClusterPoller poller, NodeClient http, ControlAccessFilter guard) {
        this.poller = poller;
        this.http = http;
        this.guard = guard;
    }

    @RequestMapping(
            path = {"/kv", "/kv/**"},
            method = {GET, HEAD, PUT, DELETE, OPTIONS, POST, PATCH})
    void passOn(HttpServletRequest request, HttpServletResponse response)
            throws IOException, InterruptedException {
        RawRequest sent = RawRequest.of(request);
        // The request's own context path can come from X-Forwarded-Prefix.
        String root = request.getServletContext().getContextPath();
        if (!sent.path().startsWith(root)
                || !UriKeyParser.isKeyRoute(sent.path().substring(root.length()))) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND); // another spelling, such as /%6Bv
            return;
        }
        HttpBodyMemoryBudget.Reservation memory = responses.newReservation();
        try {
            copy(askInTurn(sent, root, memory), response);
        } catch (ProblemException problem) {
            problem.send(response);
        } finally {
            memory.release();
        }
    }

    /** Gives its place up before the response is sent, because a client may read it slowly. */
    private NodeClient.Response askInTurn(
            RawRequest request, String contextPath, HttpBodyMemoryBudget.Reservation memory)
            throws InterruptedException {
        if (!places.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw ProblemException.retryLater(
                    "the dashboard passes on at most "
                            + MAX_REQUESTS
                            + " requests at once; try again, or ask a node");
        }
        try {
            NodeClient.Response answer = askAnyNode(request, contextPath);
            if (!memory.growTo(answer.bytes().length)) {
                throw ProblemException.retryLater(
                        "the responses to other clients use all memory; try again, or ask a node");
            }
            return answer;
        } finally {
            places.release();
        }
    }

    /** Tries the next node if one does not answer, unless that could repeat a write. */
    private NodeClient.Response askAnyNode(RawRequest request, String contextPath) {
        for (NodeSnapshot node : poller.snapshot().toAsk()) {
            try {
                HttpRequest.Builder copy = requestTo(node.view().address(), request, contextPath);
                return http.passOn(copy, guard.needsSecret(), TIMEOUT);
            } catch (IOException e) {
                boolean writes =
                        request.method().equals("PUT") || request.method().equals("DELETE");
                if (writes && !wasNotSent(e)) {
                    throw new ProblemException(
                            502, node.id() + " did not answer; the write may still take effect");
                }
            }
        }
        throw ProblemException.retryLater("no node is up");
    }

    private static boolean wasNotSent(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof HttpConnectTimeoutException
                || (failure.getCause() != null && wasNotSent(failure.getCause()));
    }

    private HttpRequest.Builder requestTo(String address, RawRequest request, String contextPath) {
        String target =
                request.path().substring(contextPath.length())
                        + (request.query() == null ? "" : "?" + request.query());
        String encoded =
                NOT_IN_URI
                        .matcher(target)
                        .replaceAll(odd -> UriUtils.encode(odd.group(), StandardCharsets.UTF_8));
        try {
            HttpRequest.Builder copy =
                    HttpRequest.newBuilder(URI.create(http.url(address) + encoded))
                            .method(request.method(), BodyPublishers.ofByteArray(request.body()));
            for (HttpField header : request.headers()) {
                if (!NOT_PASSED_ON.matcher(header.getName()).matches()
                        && !isOwnOrigin(header, request)) {
                    copy.header(header.getName(), header.getValue());
                }
            }
            return copy;
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(
                    "the percent-encoding or a header of the request is not valid");
        }
    }

    /** A node would take the dashboard's own origin for that of another site. */
    private static boolean isOwnOrigin(HttpField header, RawRequest request) {
        return header.is("Origin")
                && HostAndOriginCheck.isOwnPage(
                        header.getValue(),
                        request.headers().get("Sec-Fetch-Site"),
                        request.headers().get("Host"));
    }

    private static void copy(NodeClient.Response answer, HttpServletResponse response)
            throws IOException {
        response.setStatus(answer.status());
        answer.headers()
                .map()
                .forEach((name, values) -> {
                    if (!NOT_PASSED_ON.matcher(name).matches()) {
                        response.setHeader(capitalised(name), String.join(", ", values));
                    }
                });
        answer.headers()
                .firstValueAsLong("Content-Length")
                .ifPresent(response::setContentLengthLong);
        response.getOutputStream().write(answer.bytes());
    }

    /** The JDK's client gives names in lower case; the manual shows {@code Dynamo-Context}. */
    private static String capitalised(String name) {
        return Pattern.compile("\\b[a-z]")
                .matcher(name)
                .replaceAll(first -> first.group().toUpperCase(Locale.ROOT));
    }
}
