package dev.minidynamo.client;

import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyHeaders;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out what the servers of a client can do, and remembers what they lack. Older releases do
 * not say this, so it is concluded from their answers. Several threads may use this class.
 */
public final class ServerCapabilities {

    /**
     * The statuses which show that a proxy has answered {@code OPTIONS} itself, instead of passing
     * it on.
     */
    private static final Set<Integer> OPTIONS_NOT_PASSED_ON = Set.of(204, 403, 405, 501);

    /** A batch that changes nothing. With a deadline, its answer has the cluster's time. */
    private static final NodeClient.Body READ_FOR_TIME =
            NodeClient.Body.of(
                    "application/x-ndjson", "{\"key\":\"mini-dynamo/time\",\"get\":true}");

    private static final String LATEST_DEADLINE = "99999999999999";

    private final ClientRuntime runtime;
    private final Failover failover;
    private final Duration timeout;
    private final WriteDeadlines deadlines;
    private final ReadGaps gaps;
    private final Set<Server> lacksBatches = ConcurrentHashMap.newKeySet();
    private final Set<Server> lacksComplete = ConcurrentHashMap.newKeySet();

    ServerCapabilities(
            ClientRuntime runtime,
            Failover failover,
            Duration timeout,
            WriteDeadlines deadlines,
            ReadGaps gaps) {
        this.runtime = runtime;
        this.failover = failover;
        this.timeout = timeout;
        this.deadlines = deadlines;
        this.gaps = gaps;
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
                throw KeyClient.isOfNode(answer.http())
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
     * Asks a server for the cluster's time. The answer also has the {@link KeyApiDescription},
     * unless a proxy does not pass {@code OPTIONS} on.
     */
    Attempt askForTime(Server server) throws IOException {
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

    /**
     * Whether a failed {@code OPTIONS} request shows that the server does not answer. A closed
     * connection does not, because a proxy may refuse the method in this way.
     */
    static boolean isSilence(IOException failure) {
        return failure instanceof HttpTimeoutException
                || WriteDeadlines.isBeforeConnection(failure);
    }

    private static boolean takesBatches(ServerAnswer time) {
        return time.header(KeyHeaders.TIME) != null || cartPrefixesIn(time) != null;
    }

    interface QuerySender {
        Attempt send(KeyQuery query) throws IOException;
    }

    /**
     * Sends a request. If the server refuses it only because it does not know the parameter {@code
     * complete}, sends it again without this parameter.
     */
    Attempt completeIfKnown(Server server, KeyQuery query, QuerySender sender) throws IOException {
        Attempt first =
                sender.send(lacksComplete.contains(server) ? query.withoutComplete() : query);
        if (!query.isComplete() || lacksComplete.contains(server) || !isBadRequest(first)) {
            return first;
        }
        Attempt second = sender.send(query.withoutComplete());
        if (second.answer() != null && !isBadRequest(second)) {
            lacksComplete.add(server);
            gaps.addOlderServer();
        }
        return second;
    }

    private static boolean isBadRequest(Attempt attempt) {
        ServerAnswer answer = attempt.answer();
        return answer != null && answer.status() == 400;
    }

    interface Form {
        NodeClient.Response send(String path) throws IOException;
    }

    /**
     * Sends a request in a form that the server knows. {@code paths} has the forms, from the newest
     * to the oldest. If the server refuses a form and runs an older release, the next form is sent.
     */
    ServerAnswer inKnownForm(Server server, List<String> paths, Form form) throws IOException {
        ServerAnswer answer = new ServerAnswer(server, form.send(paths.getFirst()));
        for (int i = 1; i < paths.size() && answer.status() == 400; i++) {
            if (!paths.get(i).equals(paths.get(i - 1)) && lacksBatches(server)) {
                answer = new ServerAnswer(server, form.send(paths.get(i)), true);
            }
        }
        return answer;
    }

    private boolean lacksBatches(Server server) throws IOException {
        if (!lacksBatches.contains(server)
                && !takesBatches(Objects.requireNonNull(askForTime(server).answer()))) {
            lacksBatches.add(server);
        }
        return lacksBatches.contains(server);
    }

    /**
     * Recognises a dashboard of an older release by its content security policy. Every such
     * dashboard sends this policy for its pages, and no node does.
     */
    static boolean isDashboard(NodeClient.Response response) {
        String policy = response.header("Content-Security-Policy");
        return policy != null && policy.startsWith("default-src 'none'; script-src 'self'");
    }

    /**
     * Whether a release before 1.3.0 has refused the condition of a write. Only the text
     * distinguishes this refusal from other answers with the status 400.
     */
    static boolean lacksConditions(NodeClient.Response response) {
        return response.status() == 400
                && response.detail().startsWith("conditional writes are not ");
    }
}
