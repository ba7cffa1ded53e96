package dev.minidynamo.client;

import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.extensions.batches.BatchOperation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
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
 * <p>Each write has a deadline; see {@link WriteDeadlines}. {@link Failover} repeats failed
 * requests. The methods throw a {@link ClientException} if no server answers.
 */
public final class KeyClient {

    /** With these, a proxy answers {@code OPTIONS} itself. */
    private static final Set<Integer> OPTIONS_NOT_PASSED_ON = Set.of(204, 403, 405, 501);

    /** A batch that changes nothing. With a deadline, its answer has the cluster's time. */
    private static final NodeClient.Body READ_FOR_TIME =
            NodeClient.Body.of(
                    "application/x-ndjson", "{\"key\":\"mini-dynamo/time\",\"get\":true}");

    private static final String LATEST_DEADLINE = "99999999999999";

    /** The longest page of a list that all releases accept. */
    private static final int MAX_OLD_PAGE_KEYS = 1_000;

    private final ClientRuntime runtime;
    private final Failover failover;
    private final Duration timeout;
    private final WriteDeadlines deadlines;
    private final ReadGaps gaps = new ReadGaps();

    /** The servers that have been found to run an older release. */
    private final Set<Server> older = ConcurrentHashMap.newKeySet();

    /** Creates a client that repeats no request which a server has answered. */
    public KeyClient(ClientRuntime runtime, Supplier<List<Server>> servers, Duration timeout) {
        this(runtime, servers, timeout, 1);
    }

    /**
     * @param servers returns the servers to ask, in order
     * @param maxAttempts how often a request is sent, a second apart, while the cluster is
     *     unavailable
     */
    public KeyClient(
            ClientRuntime runtime,
            Supplier<List<Server>> servers,
            Duration timeout,
            int maxAttempts) {
        this.runtime = runtime;
        this.deadlines = new WriteDeadlines(runtime);
        this.failover = new Failover(runtime, servers, timeout, maxAttempts);
        this.timeout = timeout;
    }

    /** Returns a client that asks only one node. */
    public static KeyClient ofNode(ClientRuntime runtime, Server node, Duration timeout) {
        return new KeyClient(runtime, () -> List.of(node), timeout);
    }

    public ClientRuntime runtime() {
        return runtime;
    }

    public Failover failover() {
        return failover;
    }

    Duration timeout() {
        return timeout;
    }

    public ReadGaps gaps() {
        return gaps;
    }

    // ---- one key

    /**
     * Sends a request for one key, and returns the answer, whatever its status. A failed write is
     * {@code indeterminate} if any of its attempts may have been stored.
     */
    public ServerAnswer send(KeyLine line, KeyQuery query) {
        return send(line, query, null);
    }

    /**
     * Sends a request with a condition, if one is given. The status 412 alone does not prove that
     * the write has had no effect; see {@link ServerAnswer#conditionFailed}.
     */
    public ServerAnswer send(KeyLine line, KeyQuery query, @Nullable ConditionHeader condition) {
        AtomicReference<KeyLine> next = new AtomicReference<>(line);
        return failover.untilDone(server -> {
            Attempt attempt = attempt(server, Objects.requireNonNull(next.get()), query, condition);
            ServerAnswer answer = attempt.answer();
            if (answer == null || answer.status() == 413) { // A proxy may refuse the size.
                return attempt;
            }
            if (!isOfNode(answer.http())) {
                return new Attempt(
                        attempt.mayBeStored()
                                ? Attempt.Result.UNANSWERED
                                : Attempt.Result.UNREACHABLE,
                        null,
                        "status " + answer.status() + ", but this is not a Mini Dynamo node",
                        attempt.timing());
            }
            // Some replicas may have stored a write that failed. With this context, later attempts
            // replace that write instead of adding a second value to a cart.
            if (!answer.context().isEmpty()) {
                next.set(line.replacing(answer.context()));
            }
            // A write that has got its version was in time, however late its failure is reported.
            boolean wasInTime = attempt.result() == Attempt.Result.LATE && attempt.mayBeStored();
            return wasInTime ? attempt.as(Attempt.Result.UNAVAILABLE) : attempt;
        });
    }

    private Attempt attempt(
            Server server, KeyLine line, KeyQuery query, @Nullable ConditionHeader condition)
            throws IOException {
        List<String> forms = List.of(query.pathOf(line), query.olderPathOf(line, nowMillis()));
        if (line.action() == KeyLine.Action.GET) {
            return read(server, forms);
        }
        ValueToWrite value = line.values().isEmpty() ? null : line.values().getFirst();
        NodeClient.Body body =
                value == null ? null : new NodeClient.Body(value.contentType(), value.bytes());
        long allowed = failover.link().allowedMillis(line.bytes());
        Duration wait = timeout.plusMillis(allowed - LinkEstimate.WRITE_MILLIS);
        return write(
                server,
                line.bytes(),
                allowed,
                deadline -> {
                    Map<String, String> headers = new LinkedHashMap<>(deadline);
                    headers.put(KeyHeaders.CONTEXT, line.context());
                    if (condition != null) {
                        headers.put(condition.name(), condition.value());
                    }
                    return inKnownForm(
                            server,
                            forms,
                            path ->
                                    runtime.send(
                                            line.action().name(),
                                            server.address(),
                                            path,
                                            body,
                                            headers,
                                            wait));
                });
    }

    private Attempt read(Server server, List<String> forms) throws IOException {
        Form get = path -> runtime.send("GET", server.address(), path, null, Map.of(), timeout);
        return Attempt.of(inKnownForm(server, forms, get), Attempt.Timing.NONE);
    }

    /** The request for the time also keeps the write away from a node that is paused. */
    private Attempt write(Server server, long bytes, long allowedMillis, WriteDeadlines.Write write)
            throws IOException {
        if (deadlines.needsTime(server)) {
            Attempt asked = askForTime(server);
            if (asked.result() != Attempt.Result.ANSWERED) {
                return asked;
            }
        }
        return deadlines.send(server, bytes, allowedMillis, write);
    }

    /** Returns the cluster's time if a server has reported it, and else the local time. */
    public long nowMillis() {
        return deadlines.nowMillis();
    }

    /** Returns a sentence if a write that was given up may still win; else an empty text. */
    public String warning() {
        return deadlines.warning();
    }

    /** Whether the answer about a key comes from a node, and not from some other web server. */
    static boolean isOfNode(NodeClient.Response response) {
        if (response.header(KeyHeaders.REPLICAS) != null) {
            return true;
        }
        JsonNode json = response.as(JsonNode.class);
        boolean settled = response.ok() || response.status() == 404;
        return json != null && (json.has("replicas") || (!settled && json.has("detail")));
    }

    /**
     * Whether a failed {@code OPTIONS} request shows that the server does not answer. A closed
     * connection does not, because a proxy may refuse the method in this way.
     */
    static boolean isSilence(IOException failure) {
        return failure instanceof HttpTimeoutException
                || WriteDeadlines.isBeforeConnection(failure);
    }

    // ---- many keys

    /**
     * Requests a page of keys, whose body is a {@link KeyPage}. An older release returns no values,
     * and may return a shorter page.
     *
     * @param cursor that of the previous page, or empty
     */
    public ServerAnswer list(byte[] prefix, String cursor, int limit, KeyQuery query) {
        return failover.untilDone(server ->
                completeIfKnown(
                        server,
                        query,
                        known -> read(server, formsOfList(prefix, cursor, limit, known))));
    }

    private static List<String> formsOfList(
            byte[] prefix, String cursor, int limit, KeyQuery query) {
        KeyQuery old = query.with("values", null).with("repair", null);
        return List.of(
                query.pathOfList(prefix, cursor, limit),
                old.pathOfList(prefix, cursor, limit),
                old.pathOfList(prefix, cursor, Math.min(limit, MAX_OLD_PAGE_KEYS)));
    }

    /**
     * Sends a batch once, as one of some {@link Failover.Attempts}. Only its sender knows which of
     * its lines have to be repeated.
     *
     * @param bytes its size, as it was counted for {@link LinkEstimate#hasRoom}
     */
    public Attempt post(Server server, byte[] lines, long bytes, KeyQuery query)
            throws IOException {
        return completeIfKnown(server, query, known -> postOnce(server, lines, bytes, known));
    }

    private Attempt postOnce(Server server, byte[] lines, long bytes, KeyQuery query)
            throws IOException {
        NodeClient.Body body = new NodeClient.Body("application/x-ndjson", lines);
        long allowed = failover.link().allowedMillis(bytes);
        return write(
                server,
                bytes,
                allowed,
                deadline -> {
                    long millis =
                            deadline.isEmpty()
                                    ? Math.max(allowed, BatchOperation.MAX_MILLIS)
                                    : allowed;
                    return new ServerAnswer(
                            server,
                            runtime.send(
                                    "POST",
                                    server.address(),
                                    query.pathOfBatch(),
                                    body,
                                    deadline,
                                    timeout.plusMillis(millis)));
                });
    }

    /** Returns the limits of the cluster, or {@link KeyApiDescription#UNKNOWN}. */
    public KeyApiDescription describe() {
        ServerAnswer answer = failover.untilDone(this::askForTime);
        KeyApiDescription description =
                cartPrefixesIn(answer) == null ? null : answer.as(KeyApiDescription.class);
        return description != null && description.maxValueBytes() > 0
                ? description
                : KeyApiDescription.UNKNOWN;
    }

    /**
     * Returns the prefixes of the keys that may be carts, or null if the server runs a release
     * without batches.
     */
    public @Nullable List<String> cartPrefixes() {
        ServerAnswer answer = failover.untilDone(this::askForTime);
        if (takesBatches(answer) && cartPrefixesIn(answer) == null) {
            // The answer to OPTIONS may have been lost, so it is requested once more.
            answer = failover.untilDone(this::askForTime);
        }
        if (!takesBatches(answer)) {
            if (answer.http().isUnavailable()) {
                throw isOfNode(answer.http())
                        ? answer.refusal()
                        : new ClientException(
                                ClientException.Kind.UNREACHABLE, answer.refusal().sentence());
            }
            if (!String.valueOf(answer.header("Allow")).contains("PUT")) {
                failover.forgetAnswers();
            }
            return null;
        }
        return Objects.requireNonNullElse(
                cartPrefixesIn(answer), KeyApiDescription.UNKNOWN.siblings());
    }

    /**
     * The answer also has the {@link KeyApiDescription}, unless a proxy keeps {@code OPTIONS} away.
     */
    private Attempt askForTime(Server server) throws IOException {
        NodeClient.Response answer = null;
        try {
            answer = runtime.send("OPTIONS", server.address(), "/kv", null, Map.of(), timeout);
        } catch (IOException e) {
            if (isSilence(e)) {
                throw e;
            }
        }
        if (answer == null || OPTIONS_NOT_PASSED_ON.contains(answer.status())) {
            answer =
                    runtime.send(
                            "POST",
                            server.address(),
                            "/kv?r=1",
                            READ_FOR_TIME,
                            Map.of(KeyHeaders.DEADLINE, LATEST_DEADLINE),
                            timeout);
        }
        Attempt attempt = Attempt.of(new ServerAnswer(server, answer), Attempt.Timing.NONE);
        if (answer.isUnavailable() && answer.header(KeyHeaders.TIME) == null) {
            return attempt;
        }
        deadlines.record(server, answer);
        return attempt.as(Attempt.Result.ANSWERED);
    }

    private static @Nullable List<String> cartPrefixesIn(ServerAnswer answer) {
        return answer.ok() ? AnswerReader.cartPrefixes(answer.http().bytes()) : null;
    }

    // ---- older releases

    private static boolean takesBatches(ServerAnswer time) {
        return time.header(KeyHeaders.TIME) != null || cartPrefixesIn(time) != null;
    }

    private interface QuerySender {
        Attempt send(KeyQuery query) throws IOException;
    }

    /**
     * Leaves out the parameter {@code complete} if a server refuses the request only because of it.
     */
    private Attempt completeIfKnown(Server server, KeyQuery query, QuerySender sender)
            throws IOException {
        Attempt first = sender.send(gaps.isOlder(server) ? query.withoutComplete() : query);
        if (!query.isComplete() || gaps.isOlder(server) || !isBadRequest(first)) {
            return first;
        }
        Attempt second = sender.send(query.withoutComplete());
        if (second.answer() != null && !isBadRequest(second)) {
            gaps.addOlderServer(server);
        }
        return second;
    }

    private static boolean isBadRequest(Attempt attempt) {
        ServerAnswer answer = attempt.answer();
        return answer != null && answer.status() == 400;
    }

    private interface Form {
        NodeClient.Response send(String path) throws IOException;
    }

    /**
     * Sends the first of some paths, which go from the newest form of a request to the oldest. If
     * the server refuses it and runs an older release, sends the next.
     */
    private ServerAnswer inKnownForm(Server server, List<String> paths, Form form)
            throws IOException {
        ServerAnswer answer = new ServerAnswer(server, form.send(paths.getFirst()));
        for (int i = 1; i < paths.size() && answer.status() == 400; i++) {
            if (!paths.get(i).equals(paths.get(i - 1)) && isOlder(server)) {
                answer = new ServerAnswer(server, form.send(paths.get(i)), true);
            }
        }
        return answer;
    }

    private boolean isOlder(Server server) throws IOException {
        if (!older.contains(server)
                && !takesBatches(Objects.requireNonNull(askForTime(server).answer()))) {
            older.add(server);
        }
        return older.contains(server);
    }
}
