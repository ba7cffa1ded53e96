package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeApi.LinkRule;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.client.NodeResult.Refused;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the links of the nodes into line with the {@link WantedLinkFaults}. It sends each fault
 * and each healing until the node's current process has confirmed or refused it.
 *
 * <p>A round first asks the nodes for their reports, and sends orders only to those that answer. An
 * order could otherwise wait in the socket of a paused node, and take effect after a healing. The
 * monitor allows one round at a time, so no report is older than a receipt.
 */
final class LinkFaultSender {

    /**
     * The timeout of a request to a node. It is short, so that a node that hangs does not delay the
     * faults of other links.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The status with which a node refuses {@code /admin/links} if it has no fault injection. */
    private static final int DISABLED = 404;

    private final ProcessSupervisor supervisor;
    private final NodeClient http;
    private final WantedLinkFaults wanted;

    LinkFaultSender(ProcessSupervisor supervisor, NodeClient http, LongSupplier monotonicNanos) {
        this.supervisor = supervisor;
        this.http = http;
        this.wanted = new WantedLinkFaults(monotonicNanos);
    }

    /** Returns the faults that this dashboard has ordered, and that have not ended. */
    List<LinkFaultRequest> wanted() {
        return wanted.faults();
    }

    /** Whether the last report of a node that answers calls for a round. Does not block. */
    boolean isOutOfLine(NodeSnapshot node) {
        return node.answering() && !wanted.agreesWith(node.view().id(), node.report());
    }

    /** Forgets the faults of nodes that have left the cluster. Does not block. */
    void forgetRemovedNodes() {
        wanted.retainNodes(nodeIds());
    }

    /** Throws {@link ControlException} if the nodes would refuse a fault. Changes nothing. */
    void requirePossible(List<LinkFaultRequest> faults) {
        List<NodeId> ends = faults.stream().flatMap(LinkFaultSender::endsOf).distinct().toList();
        ends.forEach(supervisor::node);
        Map<NodeId, NodeResult<?>> results = ask(ends::contains, (_, api) -> api.linkFaults());
        throwRefusals(faults.stream().filter(fault -> isRefused(fault, results)).toList(), results);
    }

    /**
     * Orders faults, each of which replaces an earlier fault of its link. Returns the nodes of the
     * links that have no fault yet, because neither of their nodes answers.
     */
    synchronized List<NodeId> put(List<LinkFaultRequest> faults) {
        requirePossible(faults);
        faults.forEach(wanted::order);
        Map<NodeId, NodeResult<?>> results = sendMissing();
        List<LinkFaultRequest> refused =
                faults.stream().filter(fault -> isRefused(fault, results)).toList();
        refused.forEach(wanted::withdraw);
        throwRefusals(refused, results);
        return faults.stream()
                .filter(fault -> !isAccepted(fault, results))
                .flatMap(LinkFaultSender::endsOf)
                .distinct()
                .toList();
    }

    /** Ends the faults of all links; returns a sentence for each node that did not confirm it. */
    synchronized List<String> clear() {
        wanted.orderHealing(nodeIds());
        Map<NodeId, NodeResult<?>> results = sendMissing();
        return supervisor.views().stream()
                .filter(node -> node.state() != ProcessState.STARTING) // it has no faults
                .flatMap(node -> Stream.ofNullable(results.get(node.id())))
                .filter(result -> !result.isRefusedWith(DISABLED))
                .flatMap(result -> Stream.ofNullable(result.problem()))
                .toList();
    }

    /** Carries out a round. Returns the first failure of each node, or else its last answer. */
    synchronized Map<NodeId, NodeResult<?>> sendMissing() {
        Map<NodeId, NodeResult<NodeReport>> reports =
                ask(wanted::concerns, (_, api) -> api.status());
        reports.forEach((node, result) -> {
            NodeReport report = result.orNull();
            if (report != null) {
                wanted.forgetVanished(node, report);
            }
        });
        return ask(
                reports::containsKey,
                (node, api) -> sendMissing(node, api, Objects.requireNonNull(reports.get(node))));
    }

    private NodeResult<?> sendMissing(NodeId node, NodeApi api, NodeResult<NodeReport> status) {
        NodeReport report = status.orNull();
        if (report == null) {
            return status;
        }
        NodeResult<?> outcome = status;
        if (wanted.needsHealing(node)) {
            outcome = api.clearLinkFaults();
            if (!isFinal(outcome)) {
                return outcome; // A later healing would also end the faults that follow it.
            }
            wanted.recordHealing(node);
        }
        for (LinkRule rule : wanted.missingRules(node, report)) {
            NodeResult<?> result = api.putLinkFault(rule);
            if (!isFinal(result)) {
                return result;
            }
            wanted.recordReceipt(node, report, rule, result instanceof Answered<?>);
            outcome = outcome instanceof Answered<?> ? result : outcome;
        }
        return outcome;
    }

    /** Sends a request to some nodes in parallel. Leaves out those that are known to be paused. */
    private <R> Map<NodeId, R> ask(
            Predicate<NodeId> chosen, BiFunction<NodeId, NodeApi, R> request) {
        List<NodeProcessView> nodes =
                supervisor.views().stream()
                        .filter(node ->
                                node.state() != ProcessState.PAUSED && chosen.test(node.id()))
                        .toList();
        Map<NodeId, R> results = new HashMap<>();
        AllNodes.ask(nodes, node -> request.apply(node.id(), http.at(node.server(), TIMEOUT)))
                .forEach((node, result) -> results.put(node.id(), result));
        return results;
    }

    private List<NodeId> nodeIds() {
        return supervisor.views().stream().map(NodeProcessView::id).toList();
    }

    private static Stream<NodeId> endsOf(LinkFaultRequest fault) {
        return Stream.of(fault.a(), fault.b());
    }

    /** Whether a process has confirmed or refused a request. A busy process gets it again. */
    private static boolean isFinal(@Nullable NodeResult<?> result) {
        return result instanceof Answered<?>
                || (result instanceof Refused<?> refused && refused.answer().status() < 500);
    }

    /** One node is enough, because it disturbs both directions of the link. */
    private static boolean isAccepted(LinkFaultRequest fault, Map<NodeId, NodeResult<?>> results) {
        return endsOf(fault).anyMatch(node -> results.get(node) instanceof Answered<?>);
    }

    private static boolean isRefused(LinkFaultRequest fault, Map<NodeId, NodeResult<?>> results) {
        return !isAccepted(fault, results)
                && endsOf(fault).anyMatch(node -> isFinal(results.get(node)));
    }

    private static void throwRefusals(
            List<LinkFaultRequest> refused, Map<NodeId, NodeResult<?>> results) {
        if (!refused.isEmpty()) {
            throw new ControlException(
                    refused.stream()
                            .flatMap(LinkFaultSender::endsOf)
                            .distinct()
                            .map(node -> problem(node, results.get(node)))
                            .collect(Collectors.joining(" ")));
        }
    }

    private static String problem(NodeId node, @Nullable NodeResult<?> result) {
        if (result == null) {
            return node + " is paused.";
        }
        return result.isRefusedWith(DISABLED)
                ? node + " was started without fault injection."
                : String.valueOf(result.problem());
    }
}
