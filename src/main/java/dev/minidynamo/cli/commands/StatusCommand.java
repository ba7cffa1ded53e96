package dev.minidynamo.cli.commands;

import com.fasterxml.jackson.annotation.JsonIgnore;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.api.MembersReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.dashboard.lag.LagEstimator;
import dev.minidynamo.dashboard.lag.NodeLag;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.SecondProcessAdvisor;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** {@code status}: shows the state of each node on one line. */
@Command(
        name = "status",
        description =
                "Shows the state of every node: whether it answers, its hints, the keys it has"
                        + " pulled from other replicas, the size of its log, and its version.")
public final class StatusCommand extends AbstractRingCommand {

    private static final int UNAUTHORIZED = 401;
    private static final String RING_OF_NODE = "/debug/ring";
    private static final String NO_ANSWER = "no answer";
    private static final String CATCHING_UP = "catchingUp";

    /** What {@code --json} prints. */
    record Result(List<Map<String, @Nullable Object>> nodes, boolean versionsDiffer) {}

    private boolean unauthorized;
    private final Map<NodeId, Double> ownership = new HashMap<>();
    private final Map<NodeId, Member> members = new HashMap<>();

    /** The URLs that gave no answer. Each further request would wait for its timeout again. */
    private final Set<String> silent = new HashSet<>();

    /** The field {@code catchingUp} of the JSON, and its text in the table. */
    record CatchUp(@Nullable Integer percent, long lackingKeys, @JsonIgnore String text) {}

    @Override
    int run() {
        CommandClient client = client();
        Map<String, String> nodes = nodes(client);
        Map<String, NodeReport> reports = new LinkedHashMap<>();
        for (String url : nodes.keySet()) {
            NodeReport report = parse(tryGet(client, url, "/debug/status"), NodeReport.class);
            if (report != null && report.peers() != null) {
                reports.put(url, report);
            }
        }
        Map<NodeId, NodeReport> byId = new HashMap<>();
        reports.values().forEach(report -> byId.put(report.node(), report));
        List<String> hidden = hiddenNodes(client, nodes, reports.keySet());
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        Map<String, BuildVersion> versions = new LinkedHashMap<>();
        nodes.forEach((url, id) -> {
            String state =
                    hidden.contains(id) ? NodeCondition.UP.word() : state(client, id, url, reports);
            NodeReport report = reports.get(url);
            Map<String, @Nullable Object> row = row(id, url, state, report);
            row.put(
                    CATCHING_UP,
                    report != null && state.equals(NodeCondition.UP.word())
                            ? LagEstimator.whileCatchingUp(
                                            report.node(),
                                            byId,
                                            node -> ownership.getOrDefault(node, 0.0))
                                    .map(lag ->
                                            new CatchUp(lag.percent(), lag.keys(), lag.progress()))
                                    .orElse(null)
                            : null);
            rows.add(row);
            if (report != null && report.build() != null) {
                versions.put(id, report.build());
            }
        });
        String difference = BuildVersion.difference(versions);
        printTable(rows);
        explainHiddenHints(reports.values());
        processesToStop(reports.values()).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.REPLACEMENT).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.LISTED_ADDRESS).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.UNREACHED).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.OLD_RELEASE).forEach(this::warnInResult);
        reports.values().stream()
                .flatMap(report -> IgnoredSettings.in(report.nodesFileDifference()).stream())
                .distinct()
                .forEach(ignored -> warnInResult(ignored.upgradeWarning()));
        problems(reports.values(), NodeProblem.NODES_FILE).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.RING_CHANGE).forEach(this::warnInResult);
        fileDifferences(reports.values()).forEach(this::warnInResult);
        if (difference != null) {
            warnInResult("The versions differ: " + difference + ".");
        }
        if (!hidden.isEmpty()) {
            warnInResult(
                    "Only other nodes reach %s. For the missing figures, list every node in --url, such as --url=9001,9002,9003."
                            .formatted(String.join(", ", hidden)));
        }
        if (unauthorized) {
            warn(
                    "a node answered 401: the figures require the secret; set DYNAMO_SECRET or"
                            + " --token.");
        }
        json(new Result(rows, difference != null));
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
    private Map<String, String> nodes(CommandClient client) {
        Map<String, String> nodes = new LinkedHashMap<>();
        String mismatch = null;
        for (String url : client.urls()) {
            ServerAnswer response = tryGet(client, url, RING_OF_NODE);
            RingReport ring = parse(response, RingReport.class);
            if (ring != null && ring.nodes() != null) {
                for (RingReport.Node node : ring.nodes()) {
                    Member member = node.member();
                    ownership.put(member.id(), node.ownership());
                    members.put(member.id(), member);
                    String listed = CommandClient.withSchemeOf(url, member.address());
                    nodes.put(reachableUrl(client, member.id(), listed), member.id().value());
                }
                return nodes;
            }
            String reason =
                    response == null
                            ? null
                            : CommandClient.wrongServerFor(get(RING_OF_NODE), response);
            mismatch = reason == null ? mismatch : url + " (" + reason + ")";
        }
        if (mismatch != null) {
            throw new CommandException(UNREACHABLE, "no node answered: " + mismatch + ".");
        }
        client.urls().forEach(url -> nodes.put(url, "-"));
        return nodes;
    }

    /**
     * Returns the URL that the ring lists for a node. If the node does not answer there, returns
     * one of the user's URLs at which it does answer. Nodes in containers have other addresses from
     * outside than among themselves.
     */
    private String reachableUrl(CommandClient client, NodeId id, String listed) {
        if (tryGet(client, listed, "/health") == null) {
            for (String url : client.urls()) {
                RingReport ring = parse(tryGet(client, url, RING_OF_NODE), RingReport.class);
                if (ring != null && id.equals(ring.self())) {
                    return url;
                }
            }
        }
        return listed;
    }

    /** Returns the nodes that do not answer this command, but answer another node. */
    private List<String> hiddenNodes(
            CommandClient client, Map<String, String> nodes, Set<String> answering) {
        List<String> silentIds =
                nodes.keySet().stream().filter(silent::contains).map(nodes::get).toList();
        if (silentIds.isEmpty() || answering.isEmpty()) {
            return List.of();
        }
        MembersReport ring =
                parse(tryGet(client, answering.iterator().next(), RING), MembersReport.class);
        return ring == null
                ? List.of()
                : ring.nodes().stream()
                        .filter(MembersReport.Node::answers)
                        .map(node -> node.id().value())
                        .filter(silentIds::contains)
                        .toList();
    }

    private void explainHiddenHints(Collection<NodeReport> reports) {
        long hints =
                reports.stream()
                        .flatMap(report -> report.hints().targets().stream())
                        .mapToLong(HintStatus.Target::hidden)
                        .sum();
        if (hints > 0) {
            printEscaped(
                    "Ballots and proposals of conditional writes among the hints: " + hints + ".");
        }
    }

    private static List<String> problems(Collection<NodeReport> reports, String subject) {
        return reports.stream()
                .flatMap(report -> report.problems().stream())
                .filter(problem -> problem.subject().equals(subject))
                .map(NodeProblem::text)
                .distinct()
                .toList();
    }

    /** Returns each difference between a file and the ring once, with the nodes that report it. */
    private static List<String> fileDifferences(Collection<NodeReport> reports) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (NodeReport report : reports) {
            String difference = report.nodesFileDifference();
            if (!difference.isEmpty() && IgnoredSettings.in(difference).isEmpty()) {
                nodes.computeIfAbsent(difference, _ -> new ArrayList<>())
                        .add(report.node().value());
            }
        }
        return nodes.entrySet().stream()
                .map(entry -> "On " + String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    /**
     * Says which process to stop if two processes run as the same member. If a node whose machine
     * was replaced reports the problem itself, its own text is preferred.
     */
    private List<String> processesToStop(Collection<NodeReport> reports) {
        List<String> ofReplaced = problems(reports, NodeProblem.ADDRESS);
        if (!ofReplaced.isEmpty()) {
            return ofReplaced;
        }
        return reports.stream()
                .flatMap(report -> report.peers().peers().stream())
                .filter(peer -> peer.runsTwice() && members.containsKey(peer.id()))
                .map(peer ->
                        SecondProcessAdvisor.stopTheOther(
                                Objects.requireNonNull(members.get(peer.id()))))
                .distinct()
                .toList();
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
        row.put("version", report == null ? null : Objects.toString(report.build(), "unknown"));
        return row;
    }

    /**
     * Returns the state of a node, as the dashboard shows it. If {@code reports} has no report from
     * the node, returns only whether the node answers.
     */
    private String state(
            CommandClient client, String id, String url, Map<String, NodeReport> reports) {
        NodeReport report = reports.get(url);
        if (report != null) {
            Map<String, NodeReport> others = new LinkedHashMap<>(reports);
            others.remove(url);
            return NodeCondition.of(id, report, others.values()).word();
        }
        ServerAnswer response = tryGet(client, url, "/health");
        if (response == null) {
            return NO_ANSWER;
        }
        return response.ok() ? NodeCondition.UP.word() : "status " + response.status();
    }

    private static <T> @Nullable T parse(@Nullable ServerAnswer response, Class<T> type) {
        return response == null || !response.ok() ? null : response.as(type);
    }

    private static CommandClient.Call get(String path) {
        return CommandClient.Call.of("GET", path);
    }

    private @Nullable ServerAnswer tryGet(CommandClient client, String url, String path) {
        if (silent.contains(url)) {
            return null;
        }
        try {
            ServerAnswer response = client.sendTo(url, get(path));
            unauthorized |= response.status() == UNAUTHORIZED;
            return response;
        } catch (IOException e) {
            silent.add(url);
            return null;
        }
    }

    private void printTable(List<Map<String, @Nullable Object>> rows) {
        String format =
                columnOf(rows.stream().map(row -> "" + row.get("id")), 6)
                        + columnOf(rows.stream().map(row -> "" + row.get("url")), 28)
                        + "%-12s %8s %12s %12s  %s";
        printEscaped(
                format.formatted(
                        "node", "address", "state", "hints", "pulled", "log bytes", "version"));
        for (Map<String, @Nullable Object> row : rows) {
            Map<String, @Nullable Object> shown = new LinkedHashMap<>(row);
            shown.put("url", Member.shown(String.valueOf(row.get("url"))));
            String progress = "";
            if (shown.remove(CATCHING_UP) instanceof CatchUp catchUp) {
                shown.put("state", NodeLag.CATCHING_UP);
                progress = "  " + catchUp.text();
            }
            Object[] cells =
                    shown.values().stream().map(cell -> cell == null ? "-" : cell).toArray();
            printEscaped(format.formatted(cells) + progress.stripTrailing());
        }
    }
}
