package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.client.Server;
import dev.minidynamo.dashboard.console.ExplainedRequest;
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

/** The requests of scenarios to the nodes of a running cluster. */
final class ScenarioClient {

    /**
     * The timeout for a node's report. It is short, because a paused node never answers and must
     * not hold up a step.
     */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /** The timeout for the replicas of a key. The node itself waits for the other nodes. */
    private static final Duration REPLICAS_TIMEOUT = Duration.ofSeconds(10);

    private final ProcessSupervisor supervisor;
    private final NodeClient http;

    ScenarioClient(ProcessSupervisor supervisor, NodeClient http) {

        this.supervisor = supervisor;
        this.http = http;
    }

    private Server server(String node) {
        return supervisor.node(new NodeId(node)).view().server();
    }

    ExplainedRequest read(String coordinator, String key, QuorumChoice quorum) {
        KeyLine request = KeyLine.get(Key.utf8(key).bytes());
        return ExplainedRequest.send(http, server(coordinator), request, quorum.forRead(), null);
    }

    ExplainedRequest write(
            String coordinator,
            String key,
            @Nullable String value,
            String context,
            QuorumChoice quorum,
            @Nullable ConditionHeader condition) {
        byte[] name = Key.utf8(key).bytes();
        KeyLine request =
                value == null
                        ? KeyLine.delete(name)
                        : KeyLine.put(name, value.getBytes(StandardCharsets.UTF_8), "text/plain");
        KeyQuery query =
                quorum.forWrite().ttl(value == null ? null : "3600"); // keys of a scenario expire
        return ExplainedRequest.send(
                http, server(coordinator), request.replacing(context), query, condition);
    }

    List<KeyReplicasReport.Replica> inspect(String coordinator, String key) {
        String failure = coordinator + " did not say which replicas hold " + key + ".";
        return http.at(server(coordinator), REPLICAS_TIMEOUT)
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
