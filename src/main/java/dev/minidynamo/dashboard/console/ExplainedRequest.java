package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request for a key that one node got with {@code explain=true}, and its response.
 *
 * @param status 0 if the node did not respond
 * @param response null if there is none, or if it is not the node's JSON
 * @param micros the time until the response, as the dashboard has measured it
 */
public record ExplainedRequest(
        String node, int status, @Nullable ExplainResponse response, long micros) {

    /** Longer than a node's own timeout, so that the dashboard shows the node's response. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** Sends a request once. Throws {@link ClientException} only if the request is invalid. */
    public static ExplainedRequest send(
            NodeClient http,
            Server node,
            KeyLine request,
            KeyQuery query,
            @Nullable ConditionHeader condition) {
        long start = System.nanoTime();
        try {
            NodeClient.Response answer =
                    KeyClient.ofNode(http, node, TIMEOUT)
                            .send(request, query.explained(), condition)
                            .http();
            long micros = (System.nanoTime() - start) / 1000;
            return new ExplainedRequest(
                    node.name(), answer.status(), answer.as(ExplainResponse.class), micros);
        } catch (ClientException e) {
            if (e.kind() == ClientException.Kind.INVALID) {
                throw e;
            }
            return new ExplainedRequest(node.name(), 0, null, 0);
        }
    }

    private Optional<ExplainResponse> report() {
        return Optional.ofNullable(response);
    }

    public @Nullable RequestOutcome outcome() {
        return response == null ? null : response.outcome();
    }

    /** Whether a write was acknowledged, or a read was answered, even with no value. */
    public boolean succeeded() {
        return outcome() == RequestOutcome.WRITTEN
                || outcome() == RequestOutcome.FOUND
                || outcome() == RequestOutcome.NOT_FOUND;
    }

    /** Whether a write has failed, and is known to be stored nowhere. */
    public boolean rejected() {
        return outcome() == RequestOutcome.REJECTED;
    }

    /** Returns the values that a read has found, as sorted texts. */
    public List<String> values() {
        return report().stream()
                .flatMap(read ->
                        read.siblings().isEmpty()
                                ? Stream.ofNullable(read.valueBase64())
                                : read.siblings().stream().map(SiblingValue::bytes))
                .map(value -> ConsoleValueFormat.TEXT.show(value, null))
                .sorted()
                .toList();
    }

    /** Returns the context of a cart, or an empty text. */
    public String context() {
        return report().map(ExplainResponse::context).orElse("");
    }

    /** Returns the version that was written or read, or an empty text. */
    public String version() {
        return report().map(ExplainResponse::version).orElse("");
    }

    /** Returns the time in the version, or 0. */
    public long writtenAtMillis() {
        return report().map(ExplainResponse::writtenAtMillis).orElse(0L);
    }

    /** Returns a sentence about a failure, with the node's own reason if it has given one. */
    public String why() {
        String why = response == null ? "" : response.reason();
        if (why.isEmpty()) {
            return node
                    + (status == 0 ? " did not answer." : " answered with status " + status + ".");
        }
        return node + " says: " + why;
    }
}
