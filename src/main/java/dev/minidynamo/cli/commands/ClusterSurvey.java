package dev.minidynamo.cli.commands;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the members of a cluster answer to one round of the command {@code status}. */
final class ClusterSurvey {

    static final String NO_ANSWER = "no answer";

    private static final int UNAUTHORIZED = 401;

    private final CommandClient client;
    private final Duration healthTimeout;

    /** The answers to {@code /health}, by URL. A silent URL gets no further request. */
    private final Map<String, NodeResult<Response>> health = new HashMap<>();

    private final Map<String, String> nodes;
    private final Map<String, NodeReport> reports;
    private final List<String> hidden;
    private @Nullable RingReport ring;
    private boolean unauthorized;

    /**
     * Asks the nodes, and waits for their answers.
     *
     * @param healthTimeout how long to wait for the first sign of life of a node
     */
    ClusterSurvey(CommandClient client, Duration healthTimeout) {
        this.client = client;
        this.healthTimeout = healthTimeout;
        this.nodes = findNodes();
        this.reports = valuesOf(askAll(nodes.keySet(), NodeApi::status));
        reports.values().removeIf(report -> report.peers() == null);
        this.hidden = findHiddenNodes();
    }

    /** Returns the ids of the nodes by their URLs. */
    Map<String, String> nodes() {
        return nodes;
    }

    /** Returns the reports by the URLs of their nodes. */
    Map<String, NodeReport> reports() {
        return reports;
    }

    /** Returns the nodes that do not answer this command, but answer another node. */
    List<String> hidden() {
        return hidden;
    }

    Optional<RingReport.Node> member(NodeId id) {
        return listedMembers().filter(node -> node.member().id().equals(id)).findFirst();
    }

    private Stream<RingReport.Node> listedMembers() {
        return ring == null ? Stream.empty() : ring.nodes().stream();
    }

    /** Whether any node has refused the command's token. */
    boolean isUnauthorized() {
        return unauthorized;
    }

    /** Whether the given nodes have refused the token, so that not even the members are known. */
    boolean isLockedOut() {
        return unauthorized && ring == null;
    }

    /** Returns what is missing for a settled cluster. */
    List<String> missing(SettledCheck check) {
        if (isLockedOut()) {
            return List.of("A node answered 401; set DYNAMO_SECRET or --token.");
        }
        if (ring == null) {
            check.noteOutage();
            return List.of("No node answers at " + String.join(" or ", client.urls()) + ".");
        }
        if (member(ring.self()).isEmpty()) {
            return List.of(ring.self() + " is not a member of the ring.");
        }
        // The reports are younger than the list of members, and may know of one more.
        Set<NodeId> members = new TreeSet<>();
        listedMembers().forEach(node -> members.add(node.member().id()));
        reports.values()
                .forEach(report -> report.peers().peers().forEach(peer -> members.add(peer.id())));
        return check.missing(members, reports.values());
    }

    /**
     * Returns the ids of all nodes by URL, as the first node that answers lists them. If no node
     * answers, returns the given URLs with the id "-".
     */
    private Map<String, String> findNodes() {
        Map<String, String> found = new LinkedHashMap<>();
        askForHealth(client.urls(), healthTimeout);
        Duration rest = client.timeout().minus(healthTimeout);
        if (rest.isPositive() && client.urls().stream().allMatch(this::isSilent)) {
            // If nothing has answered, this machine or its link may be slow.
            health.clear();
            askForHealth(client.urls(), rest);
        }
        Map<String, NodeResult<RingReport>> results = askAll(client.urls(), NodeApi::ring);
        Map<String, RingReport> rings = valuesOf(results);
        rings.values().removeIf(listing -> listing.nodes() == null);
        if (rings.isEmpty()) {
            results.values().forEach(ClusterSurvey::requireNoDashboard);
            client.urls().forEach(url -> found.put(url, "-"));
            return found;
        }
        Map.Entry<String, RingReport> first = rings.entrySet().iterator().next();
        ring = first.getValue();
        Map<String, NodeId> listed = new LinkedHashMap<>();
        listedMembers()
                .map(RingReport.Node::member)
                .forEach(member ->
                        listed.put(
                                CommandClient.withSchemeOf(first.getKey(), member.address()),
                                member.id()));
        askForHealth(listed.keySet(), healthTimeout);
        listed.forEach((url, id) ->
                found.put(isSilent(url) ? givenUrlOf(id, rings).orElse(url) : url, id.value()));
        return found;
    }

    private static void requireNoDashboard(NodeResult<?> result) {
        if (result instanceof NodeResult.Refused<?>(ServerAnswer answer)
                && CommandClient.whyNoNode(answer) != null) {
            throw new CommandException(
                    AbstractClientCommand.UNREACHABLE,
                    "no node answered: "
                            + answer.server().name()
                            + " ("
                            + CommandClient.whyNoNode(answer)
                            + ").");
        }
    }

    /**
     * Returns one of the user's URLs at which a node has answered. Nodes in containers have other
     * addresses from outside than among themselves.
     */
    private static Optional<String> givenUrlOf(NodeId id, Map<String, RingReport> rings) {
        return rings.entrySet().stream()
                .filter(given -> id.equals(given.getValue().self()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private List<String> findHiddenNodes() {
        // A node waits a second for a member that is down, so it is asked only about the others.
        List<String> silentIds =
                nodes.keySet().stream()
                        .filter(this::isSilent)
                        .map(nodes::get)
                        .filter(id ->
                                !reports.values().stream()
                                        .allMatch(report -> report.considersDown(id)))
                        .toList();
        if (silentIds.isEmpty()) {
            return List.of();
        }
        MembersReport members =
                client.at(reports.keySet().iterator().next(), client.timeout()).members().orNull();
        return members == null
                ? List.of()
                : members.nodes().stream()
                        .filter(MembersReport.Node::answers)
                        .map(node -> node.id().value())
                        .filter(silentIds::contains)
                        .toList();
    }

    /**
     * Returns the state of a node, as the dashboard shows it. Without a report from the node,
     * returns only whether it answers.
     */
    String state(String id, String url) {
        if (hidden.contains(id)) {
            return NodeCondition.UP.word();
        }
        NodeReport report = reports.get(url);
        if (report != null) {
            Map<String, NodeReport> others = new LinkedHashMap<>(reports);
            others.remove(url);
            return NodeCondition.of(id, report, others.values()).word();
        }
        if (health.get(url) instanceof NodeResult.Refused<?>(ServerAnswer answer)) {
            return "status " + answer.status();
        }
        return isSilent(url) ? NO_ANSWER : NodeCondition.UP.word();
    }

    private void askForHealth(Collection<String> urls, Duration timeout) {
        List<String> unknown = urls.stream().filter(url -> !health.containsKey(url)).toList();
        health.putAll(AllNodes.ask(unknown, url -> client.at(url, timeout).health()));
    }

    private boolean isSilent(String url) {
        return health.get(url) instanceof NodeResult.Silent<?>;
    }

    /** Sends a request to those of the URLs that have shown a sign of life. */
    private <T> Map<String, NodeResult<T>> askAll(
            Collection<String> urls, Function<NodeApi, NodeResult<T>> request) {
        Map<String, NodeResult<T>> results =
                AllNodes.ask(
                        urls,
                        url ->
                                isSilent(url)
                                        ? null
                                        : request.apply(client.at(url, client.timeout())));
        results.forEach((url, result) -> {
            unauthorized |= result.isRefusedWith(UNAUTHORIZED);
            if (result instanceof NodeResult.Silent<T>(Server server, IOException cause)) {
                health.put(url, new NodeResult.Silent<>(server, cause));
            }
        });
        return results;
    }

    private static <T> Map<String, T> valuesOf(Map<String, NodeResult<T>> results) {
        Map<String, T> values = new LinkedHashMap<>();
        results.forEach((url, result) -> values.compute(url, (_, _) -> result.orNull()));
        return values;
    }
}
