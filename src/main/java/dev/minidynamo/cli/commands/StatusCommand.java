package dev.minidynamo.cli.commands;

import dev.minidynamo.client.NodeReport;
import dev.minidynamo.client.RingReport;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.store.model.ClusterConfig.Member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code status}: shows the state of each node on one line. */
@Command(
        name = "status",
        description =
                "Shows the state of every node: whether it answers, its hints, the keys it has"
                        + " pulled from other replicas, and the size of its log.")
public final class StatusCommand extends AbstractRingCommand {

    private static final int UNAUTHORIZED = 401;
    private static final String NO_ANSWER = "no answer";

    private boolean unauthorized;

    @Override
    int run() {
        FailoverClient client = client();
        Map<String, String> nodes = nodes(client);
        Map<String, NodeReport> reports = new LinkedHashMap<>();
        for (String url : nodes.keySet()) {
            NodeReport report = report(tryGet(client, url, "/debug/status"));
            if (report != null) {
                reports.put(url, report);
            }
        }
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        nodes.forEach((url, id) ->
                rows.add(row(id, url, state(client, id, url, reports), reports.get(url))));
        json(Map.of("nodes", rows));
        printTable(rows);
        if (unauthorized) {
            printError(
                    "a node answered 401: the figures require the secret; set DYNAMO_SECRET or"
                            + " --token.");
        }
        if (rows.stream().allMatch(row -> NO_ANSWER.equals(row.get("state")))) {
            return UNREACHABLE;
        }
        boolean allUp =
                rows.stream().allMatch(row -> NodeCondition.UP.word().equals(row.get("state")));
        return allUp && !unauthorized ? OK : FAILED;
    }

    /**
     * Returns the ids of all nodes by URL, as the first node that answers lists them. If no node
     * answers, returns the given URLs with the id "-".
     */
    private Map<String, String> nodes(FailoverClient client) {
        Map<String, String> nodes = new LinkedHashMap<>();
        for (String url : client.urls()) {
            FailoverClient.ServerResponse ring = tryGet(client, url, "/debug/ring");
            RingReport report = ring == null || !ring.ok() ? null : ring.as(RingReport.class);
            if (report != null && report.nodes() != null) {
                for (RingReport.Node node : report.nodes()) {
                    Member member = node.member();
                    nodes.put(
                            FailoverClient.withSchemeOf(url, member.address()),
                            member.id().value());
                }
                return nodes;
            }
        }
        client.urls().forEach(url -> nodes.put(url, "-"));
        return nodes;
    }

    private static Map<String, @Nullable Object> row(
            String id, String url, String state, @Nullable NodeReport report) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("id", id);
        row.put("url", url);
        row.put("state", state);
        row.put("hints", report == null ? null : report.hints().count());
        row.put("pulled", report == null ? null : report.antiEntropy().totalPulled());
        row.put("logBytes", report == null ? null : report.store().log().bytes());
        return row;
    }

    /**
     * Returns the state of a node, as the dashboard shows it. If {@code reports} has no report from
     * the node, returns only whether the node answers.
     */
    private String state(
            FailoverClient client, String id, String url, Map<String, NodeReport> reports) {
        NodeReport report = reports.get(url);
        if (report != null) {
            Map<String, NodeReport> others = new LinkedHashMap<>(reports);
            others.remove(url);
            return NodeCondition.of(id, report, others.values()).word();
        }
        FailoverClient.ServerResponse response = tryGet(client, url, "/health");
        if (response == null) {
            return NO_ANSWER;
        }
        return response.ok() ? NodeCondition.UP.word() : "status " + response.status();
    }

    private static @Nullable NodeReport report(FailoverClient.@Nullable ServerResponse response) {
        NodeReport report =
                response == null || !response.ok() ? null : response.as(NodeReport.class);
        return report == null || report.peers() == null ? null : report;
    }

    private FailoverClient.@Nullable ServerResponse tryGet(
            FailoverClient client, String url, String path) {
        try {
            FailoverClient.ServerResponse response =
                    client.sendTo(url, FailoverClient.Call.of("GET", path));
            unauthorized |= response.status() == UNAUTHORIZED;
            return response;
        } catch (IOException e) {
            return null;
        }
    }

    private void printTable(List<Map<String, @Nullable Object>> rows) {
        String format =
                columnOf(rows.stream().map(row -> "" + row.get("id")), 6)
                        + columnOf(rows.stream().map(row -> "" + row.get("url")), 28)
                        + "%-12s %8s %12s %12s";
        printLine(format.formatted("node", "address", "state", "hints", "pulled", "log bytes"));
        for (Map<String, @Nullable Object> row : rows) {
            Object[] cells = row.values().stream().map(cell -> cell == null ? "-" : cell).toArray();
            printLine(format.formatted(cells));
        }
    }
}
