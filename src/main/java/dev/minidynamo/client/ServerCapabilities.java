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

/**
 * Asks the servers of a client for their limits, their carts and the time, also through a proxy.
 * Several threads may use this class.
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

    ServerCapabilities(
            ClientRuntime runtime, Failover failover, Duration timeout, WriteDeadlines deadlines) {
        this.runtime = runtime;
        this.failover = failover;
        this.timeout = timeout;
        this.deadlines = deadlines;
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

    /** Returns the prefixes of the keys that may be carts. */
    public List<String> cartPrefixes() {
        ServerAnswer answer = failover.untilDone(this::askNode);
        if (takesBatches(answer) && cartPrefixesIn(answer) == null) {
            // The answer to OPTIONS may have been lost, so it is requested once more.
            answer = failover.untilDone(this::askNode);
        }
        if (!takesBatches(answer)) {
            throw KeyClient.isOfNode(answer.http())
                    ? answer.refusal()
                    : new ClientException(
                            ClientException.Kind.UNREACHABLE, answer.refusal().sentence());
        }
        return Objects.requireNonNullElse(
                cartPrefixesIn(answer), KeyApiDescription.UNKNOWN.siblings());
    }

    private Attempt askNode(Server server) throws IOException {
        Attempt attempt = askForTime(server);
        ServerAnswer answer = attempt.answer();
        return answer == null
                        || takesBatches(answer)
                        || answer.http().isUnavailable()
                        || KeyClient.isOfNode(answer.http())
                ? attempt
                : Attempt.unreachable(
                        "status " + answer.status() + ", but this is not a Mini Dynamo node");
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
}
