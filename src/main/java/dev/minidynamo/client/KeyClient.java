package dev.minidynamo.client;

import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.store.coordinator.BatchOperation;
import dev.minidynamo.store.coordinator.ValueToWrite;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The client for {@code /kv} that the commands and the dashboard use. It sends each request to the
 * first of its servers that answers, and in an older form if that server runs an older release.
 * Several threads may use it.
 *
 * <p>Each write has a deadline; see {@link WriteDeadlines}. The methods throw a {@link
 * ClientException} if no server answers.
 */
public final class KeyClient {

    /**
     * The usual time until the deadline of a write. With the two seconds that its replicas may then
     * take, this is less than the five seconds that proxies often wait.
     */
    public static final Duration WRITE_TIME = Duration.ofMillis(2_500);

    /** Gives an overloaded or starting node time to recover. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The longest page of a list that all releases accept. */
    private static final int MAX_OLD_PAGE_KEYS = 1_000;

    private final NodeClient http;
    private final Supplier<List<Server>> servers;
    private final Duration timeout;
    private final int maxAttempts;

    private final WriteDeadlines deadlines = new WriteDeadlines();

    /** The servers that have been found to run an older release. */
    private final Set<Server> older = ConcurrentHashMap.newKeySet();

    /** The server that is asked first; null until one has answered. */
    private volatile @Nullable Server preferred;

    /** Creates a client that repeats no request which a server has answered. */
    public KeyClient(NodeClient http, Supplier<List<Server>> servers, Duration timeout) {
        this(http, servers, timeout, 1);
    }

    /**
     * @param servers returns the servers to ask, in order
     * @param maxAttempts how often a request is sent, a second apart, while the cluster is
     *     unavailable
     */
    public KeyClient(
            NodeClient http, Supplier<List<Server>> servers, Duration timeout, int maxAttempts) {
        this.http = http;
        this.servers = servers;
        this.timeout = timeout;
        this.maxAttempts = maxAttempts;
    }

    /** Returns a client that asks only one node. */
    public static KeyClient ofNode(NodeClient http, Server node, Duration timeout) {
        return new KeyClient(http, () -> List.of(node), timeout);
    }

    // ---- one key

    /** Sends a request for one key, and returns the answer, whatever its status. */
    public ServerAnswer send(KeyLine line, KeyQuery query) {
        AtomicReference<KeyLine> next = new AtomicReference<>(line);
        return whileUnavailable(() -> {
            ServerAnswer answer =
                    ask(server -> sendTo(server, Objects.requireNonNull(next.get()), query));
            // Some replicas may have stored a write that failed. With this context, later attempts
            // replace that write instead of adding a second value to a cart.
            if (!answer.context().isEmpty()) {
                next.set(line.replacing(answer.context()));
            }
            return answer;
        });
    }

    private ServerAnswer sendTo(Server server, KeyLine line, KeyQuery query) throws IOException {
        ServerAnswer answer =
                inKnownForm(
                        server,
                        List.of(query.pathOf(line), query.olderPathOf(line)),
                        path -> sendTo(server, line, path));
        if (!isOfNode(answer.http()) && answer.status() != 413) { // A proxy may refuse the size.
            throw new IOException(
                    "status " + answer.status() + ", but this is not a Mini Dynamo node");
        }
        return answer;
    }

    private ServerAnswer sendTo(Server server, KeyLine line, String path) throws IOException {
        ValueToWrite value = line.values().isEmpty() ? null : line.values().getFirst();
        NodeClient.Body body =
                value == null ? null : new NodeClient.Body(value.contentType(), value.bytes());
        WriteDeadlines.Write request =
                deadline -> {
                    Map<String, String> headers = new LinkedHashMap<>(deadline);
                    headers.put(KeyHeaders.CONTEXT, line.context());
                    return http.send(
                            line.action().name(), server.address(), path, body, headers, timeout);
                };
        return line.action() == KeyLine.Action.GET
                ? new ServerAnswer(server, request.send(Map.of()))
                : writeInTime(server, request);
    }

    /** Repeats a write with more time for as long as it is rejected because it came too late. */
    private ServerAnswer writeInTime(Server server, WriteDeadlines.Write write) throws IOException {
        for (Duration allowed = WRITE_TIME; ; allowed = moreTimeThan(allowed)) {
            ServerAnswer answer = write(server, allowed, write);
            if (!answer.afterDeadline()
                    || !answer.isRejected()
                    || allowed.equals(moreTimeThan(allowed))) {
                return answer;
            }
        }
    }

    /** Doubles the time until a deadline, up to the timeout of this client, and at least once. */
    public Duration moreTimeThan(Duration allowed) {
        long limit = Math.max(timeout.toMillis(), 2 * WRITE_TIME.toMillis());
        return Duration.ofMillis(Math.min(2 * allowed.toMillis(), limit));
    }

    /** The request for the time also keeps the write away from a node that is paused. */
    private ServerAnswer write(Server server, Duration allowed, WriteDeadlines.Write write)
            throws IOException {
        if (deadlines.needsTime(server)) {
            NodeClient.Response description = options(server);
            if (isUnavailable(description.status())) {
                return new ServerAnswer(server, description);
            }
        }
        return deadlines.send(server, allowed, write);
    }

    /** Returns the cluster's time if the last server has reported it, and else the local time. */
    public long nowMillis() {
        Server server = preferred;
        return Objects.requireNonNullElseGet(
                server == null ? null : deadlines.nowMillis(server), System::currentTimeMillis);
    }

    /** Returns a sentence if a write that was given up may still win; else an empty text. */
    public String warning() {
        return deadlines.warning();
    }

    /** Whether the answer about a key comes from a node, and not from some other web server. */
    private static boolean isOfNode(NodeClient.Response response) {
        if (response.header(KeyHeaders.REPLICAS) != null) {
            return true;
        }
        JsonNode json = response.as(JsonNode.class);
        boolean settled = response.ok() || response.status() == 404;
        return json != null && (json.has("replicas") || (!settled && json.has("detail")));
    }

    // ---- many keys

    /**
     * Requests a page of keys, whose body is a {@link KeyPage}. An older release returns no values,
     * and may return a shorter page.
     *
     * @param cursor that of the previous page, or empty
     */
    public ServerAnswer list(byte[] prefix, String cursor, int limit, KeyQuery query) {
        KeyQuery old = query.with("values", null).with("repair", null);
        List<String> forms =
                List.of(
                        query.pathOfList(prefix, cursor, limit),
                        old.pathOfList(prefix, cursor, limit),
                        old.pathOfList(prefix, cursor, Math.min(limit, MAX_OLD_PAGE_KEYS)));
        return whileUnavailable(() ->
                ask(server ->
                        inKnownForm(
                                server,
                                forms,
                                path ->
                                        new ServerAnswer(
                                                server,
                                                http.send(
                                                        "GET",
                                                        server.address(),
                                                        path,
                                                        null,
                                                        timeout)))));
    }

    /**
     * Sends a batch once. Only its sender knows which of its lines have to be repeated.
     *
     * @param allowed the time until its deadline, at which it ends with the results so far
     */
    public ServerAnswer post(byte[] lines, KeyQuery query, Duration allowed) {
        NodeClient.Body body = new NodeClient.Body("application/x-ndjson", lines);
        return ask(server ->
                write(
                        server,
                        allowed,
                        deadline -> {
                            Duration wait =
                                    deadline.isEmpty()
                                            ? timeout.plusMillis(BatchOperation.MAX_MILLIS)
                                            : timeout.plus(allowed);
                            return http.send(
                                    "POST",
                                    server.address(),
                                    query.pathOfBatch(),
                                    body,
                                    deadline,
                                    wait);
                        }));
    }

    /** Returns the limits of the cluster, or {@link KeyApiDescription#UNKNOWN}. */
    public KeyApiDescription describe() {
        ServerAnswer answer =
                whileUnavailable(() -> ask(server -> new ServerAnswer(server, options(server))));
        KeyApiDescription description = answer.ok() ? answer.as(KeyApiDescription.class) : null;
        return description != null && description.maxValueBytes() > 0
                ? description
                : KeyApiDescription.UNKNOWN;
    }

    /** Returns the prefixes of carts, or null if the server runs an older release. */
    public @Nullable List<String> cartPrefixes() {
        ServerAnswer answer =
                whileUnavailable(() -> ask(server -> new ServerAnswer(server, options(server))));
        List<String> prefixes = cartPrefixesIn(answer.http());
        if (prefixes == null) {
            preferred = null; // The server may be no node at all.
        }
        return prefixes;
    }

    private NodeClient.Response options(Server server) throws IOException {
        NodeClient.Response description =
                http.send("OPTIONS", server.address(), "/kv", null, timeout);
        if (!isUnavailable(description.status())) {
            deadlines.record(server, description);
        }
        return description;
    }

    private static @Nullable List<String> cartPrefixesIn(NodeClient.Response response) {
        return response.ok() ? AnswerReader.cartPrefixes(response.bytes()) : null;
    }

    // ---- older releases

    private interface Form {
        ServerAnswer send(String path) throws IOException;
    }

    /**
     * Sends the first of some paths, which go from the newest form of a request to the oldest. If
     * the server refuses it and runs an older release, sends the next.
     */
    private ServerAnswer inKnownForm(Server server, List<String> paths, Form form)
            throws IOException {
        ServerAnswer answer = form.send(paths.getFirst());
        for (int i = 1; i < paths.size() && answer.status() == 400; i++) {
            if (!paths.get(i).equals(paths.get(i - 1)) && isOlder(server)) {
                answer = new ServerAnswer(server, form.send(paths.get(i)).http(), true, false);
            }
        }
        return answer;
    }

    private boolean isOlder(Server server) throws IOException {
        if (!older.contains(server) && cartPrefixesIn(options(server)) == null) {
            older.add(server);
        }
        return older.contains(server);
    }

    // ---- failover and repetition

    /**
     * Begins with the server that has answered last, or with the next one if it was unavailable.
     */
    private ServerAnswer ask(Failover.Attempt<ServerAnswer> attempt) {
        List<Server> inOrder = new ArrayList<>(servers.get());
        Collections.rotate(inOrder, -Math.max(0, inOrder.indexOf(preferred)));
        ServerAnswer answer = Failover.firstAnswer(inOrder, attempt, "no node answered");
        int next = (inOrder.indexOf(answer.server()) + 1) % inOrder.size();
        preferred = isUnavailable(answer.status()) ? inOrder.get(next) : answer.server();
        return answer;
    }

    /** A dashboard answers 502 if its node has ended during a write. */
    public static boolean isUnavailable(int status) {
        return status == 502 || status == 503 || status == 504;
    }

    private ServerAnswer whileUnavailable(Supplier<ServerAnswer> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                ServerAnswer answer = request.get();
                if (!isUnavailable(answer.status()) || !awaitNextAttempt(attempt)) {
                    return answer;
                }
            } catch (ClientException noAnswer) {
                if (!awaitNextAttempt(attempt)) {
                    throw noAnswer;
                }
            }
        }
    }

    /**
     * Waits, and returns true, if another attempt may follow this number of failed ones. None does
     * if no server has ever answered, because the address is probably wrong.
     */
    public boolean awaitNextAttempt(int failedAttempts) {
        if (failedAttempts >= maxAttempts || preferred == null) {
            return false;
        }
        try {
            Thread.sleep(RETRY_DELAY);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
