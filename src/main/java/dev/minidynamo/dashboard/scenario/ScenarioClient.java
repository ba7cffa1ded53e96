package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.client.Server;
import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.dashboard.scenario.ScenarioCluster.Read;
import dev.minidynamo.dashboard.scenario.ScenarioCluster.Write;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The requests of scenarios to the nodes of a running cluster. */
final class ScenarioClient {

    /**
     * The timeout for a node's report. It is short, because a paused node never answers and must
     * not hold up a step.
     */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The timeout of a request for a key. It is longer than a node's own deadline, so that the
     * scenario sees the node's answer.
     */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private static final KeyQuery STRICT = KeyQuery.NONE.mode("strict");
    private static final KeyQuery SLOPPY = KeyQuery.NONE.mode("sloppy");

    private final ProcessSupervisor supervisor;
    private final NodeClient http;

    ScenarioClient(ProcessSupervisor supervisor, NodeClient http) {

        this.supervisor = supervisor;
        this.http = http;
    }

    private Server server(String node) {
        return supervisor.node(new NodeId(node)).view().server();
    }

    private Response send(
            String coordinator,
            KeyLine request,
            KeyQuery query,
            @Nullable ConditionHeader condition) {
        return KeyClient.ofNode(http, server(coordinator), REQUEST_TIMEOUT)
                .send(request, query.explained(), condition)
                .http();
    }

    Read read(String coordinator, String key) {
        return read(coordinator, key, KeyQuery.NONE);
    }

    Read readStrictly(String coordinator, String key) {
        return read(coordinator, key, STRICT);
    }

    private Read read(String coordinator, String key, KeyQuery query) {
        Response answer;
        try {
            answer = send(coordinator, KeyLine.get(Key.utf8(key).bytes()), query, null);
        } catch (ClientException e) {
            throw new ScenarioFailedException(
                    coordinator + " did not answer a read of " + key + ".");
        }
        ExplainResponse response = answer.as(ExplainResponse.class);
        if (response == null
                || response.outcome() == null
                || response.outcome() == RequestOutcome.UNAVAILABLE) {
            throw new ScenarioFailedException(
                    "The read of %s got %d. %s"
                            .formatted(key, answer.status(), why(coordinator, answer))
                            .strip());
        }
        Stream<byte[]> values =
                response.siblings().isEmpty()
                        ? Stream.ofNullable(response.valueBase64())
                        : response.siblings().stream().map(SiblingValue::bytes);
        return new Read(
                values.map(value -> ConsoleValueFormat.TEXT.show(value, null)).sorted().toList(),
                Objects.requireNonNullElse(response.context(), ""),
                Objects.requireNonNullElse(response.version(), ""));
    }

    Write write(String coordinator, String key, @Nullable String value, String context, int w) {
        KeyQuery query = KeyQuery.NONE.w(w == 0 ? null : String.valueOf(w));
        return write(coordinator, key, value, context, query, null);
    }

    Write writeStrictly(
            String coordinator, String key, String value, @Nullable ConditionHeader condition) {
        return write(coordinator, key, value, "", STRICT, condition);
    }

    Write writeSloppily(String coordinator, String key, String value) {
        return write(coordinator, key, value, "", SLOPPY, null);
    }

    private Write write(
            String coordinator,
            String key,
            @Nullable String value,
            String context,
            KeyQuery quorum,
            @Nullable ConditionHeader condition) {
        byte[] name = Key.utf8(key).bytes();
        KeyLine request =
                value == null
                        ? KeyLine.delete(name)
                        : KeyLine.put(name, value.getBytes(StandardCharsets.UTF_8), "text/plain");
        KeyQuery query = quorum.ttl(value == null ? null : "3600"); // keys of a scenario expire
        long start = System.nanoTime();
        try {
            Response answer = send(coordinator, request.replacing(context), query, condition);
            long micros = (System.nanoTime() - start) / 1000;
            ExplainResponse response = answer.as(ExplainResponse.class);
            String why = answer.ok() ? "" : why(coordinator, answer);
            if (response == null) {
                return new Write(answer.status(), "", 0, "", "", micros, why);
            }
            String version = Objects.requireNonNullElse(response.version(), "");
            String outcome = response.outcome() == null ? "" : response.outcome().word();
            String counts = response.acknowledged() + " of " + response.required();
            long writtenAt = Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
            return new Write(answer.status(), version, writtenAt, outcome, counts, micros, why);
        } catch (ClientException e) {
            return new Write(0, "", 0, "", "", 0, coordinator + " did not answer.");
        }
    }

    /** Returns the node's own sentence about a failed request, or an empty text. */
    private static String why(String coordinator, Response answer) {
        ExplainResponse response = answer.as(ExplainResponse.class);
        String why = response == null || response.why() == null ? answer.detail() : response.why();
        return why.isEmpty() ? "" : coordinator + " says: " + why + (why.endsWith(".") ? "" : ".");
    }

    List<KeyReplicasReport.Replica> inspect(String coordinator, String key) {
        String failure = coordinator + " did not say which replicas hold " + key + ".";
        return http.at(server(coordinator), REQUEST_TIMEOUT)
                .replicas(EncodedKey.of(Key.utf8(key)))
                .orThrow(_ -> new ScenarioFailedException(failure))
                .replicas();
    }

    Map<String, NodeReport> reports() {
        List<Server> nodes =
                supervisor.views().stream()
                        .filter(node ->
                                node.state() == ProcessState.UP
                                        || node.state() == ProcessState.UNKNOWN)
                        .map(NodeProcessView::server)
                        .toList();
        Map<String, NodeReport> reports = new LinkedHashMap<>();
        AllNodes.ask(nodes, node -> http.at(node, STATUS_TIMEOUT).status().orNull())
                .forEach((node, report) -> reports.put(node.name(), report));
        return reports;
    }
}
