package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.client.Server;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.dashboard.process.NodeProcessControl;
import dev.minidynamo.dashboard.process.NodeProcessView;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The requests of scenarios to the nodes of a running cluster. */
class ScenarioClient {

    /** Short, because a paused node never answers, and must not hold up a step. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /** Longer than a node's own deadline, so that the scenario sees the node's answer. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The result of a write; the status is 0 if there was no answer.
     *
     * @param outcome the word of a {@link RequestOutcome}, or an empty text
     * @param why the node's own sentence about a failure, or an empty text
     */
    record Write(
            int status, String version, String outcome, String counts, long micros, String why) {

        /** Says what has become of this write of a key. */
        String describe(String key) {
            return "The write of %s got %s. %s"
                    .formatted(key, status == 0 ? "no response" : status, why)
                    .strip();
        }

        boolean acknowledged() {
            return status >= 200 && status < 300;
        }

        boolean rejected() {
            return outcome.equals(RequestOutcome.REJECTED.word());
        }
    }

    /** The sorted values that a read found, and the context for a write that replaces them. */
    record Read(List<String> values, String context, String version) {}

    private static final KeyQuery STRICT = KeyQuery.NONE.mode("strict");

    private final ClusterPoller poller;
    private final ProcessSupervisor supervisor;
    private final NodeClient http;

    ScenarioClient(ClusterPoller poller, ProcessSupervisor supervisor, NodeClient http) {
        this.poller = poller;
        this.supervisor = supervisor;
        this.http = http;
    }

    Ring ring() {
        return poller.ring();
    }

    /** Asks the nodes whether one of them is stopped, or has a disturbed link. */
    boolean hasFaults() {
        poller.look();
        return poller.snapshot().faults() > 0;
    }

    ClusterConfig config() {
        return ring().members().config();
    }

    List<String> nodes() {
        return ring().nodes().stream().map(NodeId::value).toList();
    }

    NodeProcessControl node(String id) {
        return supervisor.node(new NodeId(id));
    }

    void act(String id, NodeProcessControl.Action action) {
        supervisor.act(new NodeId(id), action);
    }

    private String address(String node) {
        return node(node).view().address();
    }

    private Response send(
            String coordinator,
            KeyLine request,
            KeyQuery query,
            @Nullable ConditionHeader condition) {
        return KeyClient.ofNode(
                        http, new Server(coordinator, address(coordinator)), REQUEST_TIMEOUT)
                .send(request, query.explained(), condition)
                .http();
    }

    /** Reads all values of a key with the default quorum. */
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

    /** Reads the value of a key with the default quorum; returns null if there is none. */
    final @Nullable String get(String coordinator, String key) {
        List<String> values = read(coordinator, key).values();
        return values.isEmpty() ? null : values.getFirst();
    }

    /** Writes a value, or deletes the key if {@code value} is null. */
    final Write write(String coordinator, String key, @Nullable String value) {
        return write(coordinator, key, value, "", 0);
    }

    /**
     * Writes a value, or deletes the key if {@code value} is null.
     *
     * @param context the context of an earlier read whose values the write replaces, or ""
     * @param w the number of replicas that must acknowledge the write, or 0 for the default
     */
    Write write(String coordinator, String key, @Nullable String value, String context, int w) {
        KeyQuery query = KeyQuery.NONE.w(w == 0 ? null : String.valueOf(w));
        return write(coordinator, key, value, context, query, null);
    }

    Write writeStrictly(
            String coordinator, String key, String value, @Nullable ConditionHeader condition) {
        return write(coordinator, key, value, "", STRICT, condition);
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
                return new Write(answer.status(), "", "", "", micros, why);
            }
            String version = Objects.requireNonNullElse(response.version(), "");
            String outcome = response.outcome() == null ? "" : response.outcome().word();
            String counts = response.acknowledged() + " of " + response.required();
            return new Write(answer.status(), version, outcome, counts, micros, why);
        } catch (ClientException e) {
            return new Write(0, "", "", "", 0, coordinator + " did not answer.");
        }
    }

    /** Returns the node's own sentence about a failed request, or an empty text. */
    private static String why(String coordinator, Response answer) {
        ExplainResponse response = answer.as(ExplainResponse.class);
        String why = response == null || response.why() == null ? answer.detail() : response.why();
        return why.isEmpty() ? "" : coordinator + " says: " + why + (why.endsWith(".") ? "" : ".");
    }

    /** Returns what each node stores for a key. Unlike a read, this repairs no replica. */
    List<KeyReplicasReport.Replica> inspect(String coordinator, String key) {
        String path = "/debug/explain?key=" + EncodedKey.encode(key);
        try {
            return http.getJson(
                            address(coordinator), path, KeyReplicasReport.class, REQUEST_TIMEOUT)
                    .replicas();
        } catch (IOException e) {
            throw new ScenarioFailedException(
                    coordinator + " did not say which replicas hold " + key + ".");
        }
    }

    /** Returns the reports of the nodes that answer. */
    Map<String, NodeReport> reports() {
        Map<String, NodeReport> reports = new LinkedHashMap<>();
        for (NodeProcessView node : supervisor.views()) {
            boolean asked = node.state() == ProcessState.UP || node.state() == ProcessState.UNKNOWN;
            NodeReport report = asked ? http.status(node.address(), STATUS_TIMEOUT) : null;
            if (report != null) {
                reports.put(node.id().value(), report);
            }
        }
        return reports;
    }

    final NodeReport report(String node) {
        NodeReport report = reports().get(node);
        if (report == null) {
            throw new ScenarioFailedException(node + " does not answer.");
        }
        return report;
    }

    final long hintsFor(String target) {
        return reports().values().stream().mapToLong(report -> report.hintsFor(target)).sum();
    }

    /** Returns the node that keeps the most hints for {@code target}. */
    final String keeperOfHints(String target) {
        return reports().entrySet().stream()
                .max(Comparator.comparingLong(node -> node.getValue().hintsFor(target)))
                .orElseThrow(() -> new ScenarioFailedException("No node answers."))
                .getKey();
    }
}
