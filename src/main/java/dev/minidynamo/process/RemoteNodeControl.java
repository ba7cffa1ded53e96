package dev.minidynamo.process;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.store.model.ClusterConfig;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A node whose process belongs to a remote agent. This class sends commands to the agent over HTTP.
 *
 * <p>If nodes.json has no agent for the node, or if the agent does not answer, this class only
 * checks whether the node itself answers. The state is then up or unknown, but never one that means
 * that the process has ended.
 */
final class RemoteNodeControl implements NodeProcessControl {

    /**
     * How long to wait for the state of a node. The time is short, because an agent knows this
     * state and answers at once.
     */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /**
     * How long to wait for the answer to an action. The time is long, because an agent answers only
     * when the action has taken effect.
     */
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(20);

    private final ClusterConfig.Member member;
    private final NodeClient http;
    private final Consumer<NodeProcessEvent> events;
    private volatile NodeProcessView view;

    RemoteNodeControl(
            ClusterConfig.Member member, NodeClient http, Consumer<NodeProcessEvent> events) {
        this.member = member;
        this.http = http;
        this.events = events;
        this.view = viewWithoutAgent(ProcessState.UNKNOWN, System.currentTimeMillis(), "");
    }

    private NodeProcessView viewWithoutAgent(ProcessState state, long since, String note) {
        return new NodeProcessView(
                member.id(), member.address(), state, null, since, null, 0, note, false);
    }

    @Override
    public NodeProcessView view() {
        return view;
    }

    @Override
    public void tick() {
        String problem;
        try {
            Response response = sendToAgent("GET", "", STATUS_TIMEOUT);
            if (response.ok()) {
                update(parse(response));
                return;
            }
            problem = describeStatus(response);
        } catch (ControlException e) {
            problem = String.valueOf(e.getMessage());
        }
        ProcessState state =
                http.isHealthy(member.address()) ? ProcessState.UP : ProcessState.UNKNOWN;
        update(viewWithoutAgent(state, view.sinceMillis(), problem));
    }

    @Override
    public NodeProcessView act(Action action) {
        Response response = sendToAgent("POST", "/" + action.word(), ACTION_TIMEOUT);
        if (!response.ok()) {
            String detail = response.detail();
            throw new ControlException(detail.isEmpty() ? describeStatus(response) : detail);
        }
        update(parse(response));
        return view;
    }

    private Response sendToAgent(String method, String subpath, Duration timeout) {
        String agent = member.agent();
        if (agent == null) {
            throw new ControlException(
                    "nodes.json has no agent for "
                            + id()
                            + ", so the dashboard cannot control it.");
        }
        try {
            return http.send(method, agent, "/agent/nodes/" + id() + subpath, null, timeout);
        } catch (IOException e) {
            boolean mayBeBusy = e instanceof HttpTimeoutException && method.equals("POST");
            String problem =
                    mayBeBusy
                            ? " has not answered yet. It may be waiting for the drain of its node."
                            : " does not answer.";
            throw new ControlException("The agent of " + id() + " at " + agent + problem, e);
        }
    }

    /**
     * Parses the agent's answer. Keeps the node's address that this process uses, because the agent
     * may use a different one.
     */
    private NodeProcessView parse(Response response) {
        NodeProcessView reported = response.as(NodeProcessView.class);
        if (reported == null) {
            throw new ControlException(
                    "The server at " + member.agent() + " is not an agent of " + id() + ".");
        }
        return new NodeProcessView(
                member.id(),
                member.address(),
                reported.state(),
                reported.pid(),
                reported.sinceMillis(),
                reported.exitStatus(),
                reported.restarts(),
                reported.note(),
                reported.pausable());
    }

    private static String describeStatus(Response response) {
        return "Its agent answered with status " + response.status() + ".";
    }

    private synchronized void update(NodeProcessView next) {
        ProcessState state = next.state();
        boolean changed = view.state() != state;
        view = next;
        if (changed) {
            long now = System.currentTimeMillis();
            events.accept(new NodeProcessEvent(now, id(), state, "is " + state.word()));
        }
    }
}
