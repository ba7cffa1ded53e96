package dev.minidynamo.client;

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
import java.util.List;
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
 * <p>The methods throw a {@link ClientException} if no server answers.
 */
public final class KeyClient {

    /** Gives an overloaded or starting node time to recover. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The longest page of a list that all releases accept. */
    private static final int MAX_OLD_PAGE_KEYS = 1_000;

    private final NodeClient http;
    private final Supplier<List<Server>> servers;
    private final Duration timeout;
    private final int maxAttempts;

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
        ValueToWrite value = line.values().isEmpty() ? null : line.values().getFirst();
        NodeClient.Body body =
                value == null ? null : new NodeClient.Body(value.contentType(), value.bytes());
        String method = line.action().name();
        ServerAnswer answer =
                inKnownForm(
                        server,
                        List.of(query.pathOf(line), query.olderPathOf(line)),
                        path ->
                                http.send(
                                        method,
                                        server.address(),
                                        path,
                                        body,
                                        line.context(),
                                        timeout));
        if (!isOfNode(answer.http())) {
            throw new IOException(
                    "status " + answer.status() + ", but this is not a Mini Dynamo node");
        }
        return answer;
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
                                path -> http.send("GET", server.address(), path, null, timeout))));
    }

    /** Sends a batch once. Only its sender knows which of its lines have to be repeated. */
    public ServerAnswer post(byte[] lines, KeyQuery query) {
        NodeClient.Body body = new NodeClient.Body("application/x-ndjson", lines);
        Duration wait = timeout.plusMillis(BatchOperation.MAX_MILLIS);
        return ask(server ->
                new ServerAnswer(
                        server,
                        http.send("POST", server.address(), query.pathOfBatch(), body, wait),
                        false));
    }

    /** Returns the prefixes of carts, or null if the server runs an older release. */
    public @Nullable List<String> cartPrefixes() {
        ServerAnswer answer =
                whileUnavailable(
                        () -> ask(server -> new ServerAnswer(server, options(server), false)));
        List<String> prefixes = cartPrefixesIn(answer.http());
        if (prefixes == null) {
            preferred = null; // The server may be no node at all.
        }
        return prefixes;
    }

    private NodeClient.Response options(Server server) throws IOException {
        return http.send("OPTIONS", server.address(), "/kv", null, timeout);
    }

    private static @Nullable List<String> cartPrefixesIn(NodeClient.Response response) {
        return response.ok() ? AnswerReader.cartPrefixes(response.bytes()) : null;
    }

    // ---- older releases

    private interface Sender {
        NodeClient.Response send(String path) throws IOException;
    }

    /**
     * Sends the first of some paths, which go from the newest form of a request to the oldest. If
     * the server refuses it and runs an older release, sends the next.
     */
    private ServerAnswer inKnownForm(Server server, List<String> paths, Sender sender)
            throws IOException {
        ServerAnswer answer = new ServerAnswer(server, sender.send(paths.getFirst()), false);
        for (int i = 1; i < paths.size() && answer.status() == 400; i++) {
            if (!paths.get(i).equals(paths.get(i - 1)) && isOlder(server)) {
                answer = new ServerAnswer(server, sender.send(paths.get(i)), true);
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
