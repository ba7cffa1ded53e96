package dev.minidynamo.dashboard.control;

import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeApi.LinkRule;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tells nodes to disturb their links, or to stop disturbing them. */
final class LinkFaultSender {

    /**
     * The timeout of a request to a node. It is short, so that a paused node does not delay setting
     * the faults of other links.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ProcessSupervisor supervisor;
    private final NodeClient http;

    LinkFaultSender(ProcessSupervisor supervisor, NodeClient http) {
        this.supervisor = supervisor;
        this.http = http;
    }

    /**
     * Sets the fault of a link on both of its nodes, and replaces an earlier fault. Fails only if
     * neither node accepts the fault, because one node disturbs both directions.
     */
    void put(LinkFaultRequest fault) {
        NodeProcessView a = supervisor.node(fault.a()).view();
        NodeProcessView b = supervisor.node(fault.b()).view();
        Map<NodeProcessView, String> failures =
                AllNodes.ask(
                        List.of(a, b),
                        node -> {
                            NodeId peer = node.equals(a) ? b.id() : a.id();
                            LinkRule rule =
                                    new LinkRule(
                                            peer,
                                            fault.drop(),
                                            fault.delayMillis(),
                                            fault.lossPercent(),
                                            fault.seconds());
                            return problem(
                                    node, http.at(node.server(), TIMEOUT).putLinkFault(rule));
                        });
        if (failures.size() == 2) {
            throw new ControlException(String.join(" ", failures.values()));
        }
    }

    /** Ends the faults of all links; returns a sentence for each node that did not confirm it. */
    List<String> clear() {
        Map<NodeProcessView, String> failures =
                AllNodes.ask(
                        supervisor.views(),
                        node -> problem(node, http.at(node.server(), TIMEOUT).clearLinkFaults()));
        // A new process has no faults.
        failures.keySet().removeIf(node -> node.state() == ProcessState.STARTING);
        return List.copyOf(failures.values());
    }

    private static @Nullable String problem(NodeProcessView node, NodeResult<?> result) {
        return result.isRefusedWith(404)
                ? node.id() + " was started without fault injection."
                : result.problem();
    }
}
