package dev.minidynamo.dashboard.control;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tells nodes to disturb their links, or to stop disturbing them. */
final class LinkFaultSender {

    /**
     * The timeout of a request to a node. It is short, so that a paused node does not delay setting
     * the faults of other links.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The body of {@code POST /admin/links}. */
    record Rule(NodeId peer, boolean drop, int delayMillis, int lossPercent, int seconds) {}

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
        String failureOfA = send("POST", a, rule(b, fault));
        String failureOfB = send("POST", b, rule(a, fault));
        if (failureOfA != null && failureOfB != null) {
            throw new ControlException(failureOfA + " " + failureOfB);
        }
    }

    private static Body rule(NodeProcessView peer, LinkFaultRequest fault) {
        return Body.json(
                new Rule(
                        peer.id(),
                        fault.drop(),
                        fault.delayMillis(),
                        fault.lossPercent(),
                        fault.seconds()));
    }

    /** Ends the faults of all links; returns a sentence for each node that did not confirm it. */
    List<String> clear() {
        List<String> failures = new ArrayList<>();
        for (NodeProcessView node : supervisor.views()) {
            String failure = send("DELETE", node, null);
            if (failure != null
                    && node.state() != ProcessState.STARTING) { // a new process has no faults
                failures.add(failure);
            }
        }
        return failures;
    }

    /**
     * Sends a request about link faults to a node. Returns null if the node accepted it, or else
     * the reason.
     */
    private @Nullable String send(String method, NodeProcessView node, @Nullable Body rule) {
        try {
            Response response = http.send(method, node.address(), "/admin/links", rule, TIMEOUT);
            if (response.ok()) {
                return null;
            }
            return response.status() == 404
                    ? node.id() + " was started without fault injection."
                    : node.id() + " refused the fault with status " + response.status() + ".";
        } catch (IOException e) {
            return node.id() + " did not answer.";
        }
    }
}
