package dev.minidynamo.dashboard.process;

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

    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration ACT = Duration.ofSeconds(20);

    private final ClusterConfig.Member member;
    private final NodeClient http;
    private final Consumer<NodeProcessEvent> events;
    private volatile NodeProcessView last;

    RemoteNodeControl(
            ClusterConfig.Member member, NodeClient http, Consumer<NodeProcessEvent> events) {
        this.member = member;
        this.http = http;
        this.events = events;
        this.last = unsteered(ProcessState.UNKNOWN, System.currentTimeMillis(), "");
    }

    private NodeProcessView unsteered(ProcessState state, long since, String note) {
        return new NodeProcessView(
                member.id(), member.address(), state, null, since, null, 0, note, false);
    }

    @Override
    public NodeProcessView view() {
        return last;
    }

    @Override
    public void tick() {
        String problem;
        try {
            Response answer = ask("GET", "", LOOK);
            if (answer.ok()) {
                seen(parse(answer));
                return;
            }
            problem = unexpected(answer);
        } catch (ControlException e) {
            problem = String.valueOf(e.getMessage());
        }
        ProcessState state =
                http.isHealthy(member.address()) ? ProcessState.UP : ProcessState.UNKNOWN;
        seen(unsteered(state, last.sinceMillis(), problem));
    }

    @Override
    public NodeProcessView act(Action action) {
        Response answer = ask("POST", "/" + action.word(), ACT);
        if (!answer.ok()) {
            String why = answer.detail();
            throw new ControlException(why.isEmpty() ? unexpected(answer) : why);
        }
        seen(parse(answer));
        return last;
    }

    private Response ask(String method, String rest, Duration timeout) {
        String agent = member.agent();
        if (agent == null) {
            throw new ControlException(
                    "nodes.json has no agent for "
                            + id()
                            + ", so the dashboard cannot control it.");
        }
        try {
            return http.send(method, agent, "/agent/nodes/" + id() + rest, null, timeout);
        } catch (IOException e) {
            boolean mayBeBusy = e instanceof HttpTimeoutException && method.equals("POST");
            String what =
                    mayBeBusy
                            ? " has not answered yet. It may be waiting for the drain of its node."
                            : " does not answer.";
            throw new ControlException("The agent of " + id() + " at " + agent + what, e);
        }
    }

    /**
     * Parses the agent's answer. Keeps the node's address that this process uses, because the agent
     * may use a different one.
     */
    private NodeProcessView parse(Response answer) {
        NodeProcessView view = answer.as(NodeProcessView.class);
        if (view == null) {
            throw new ControlException(
                    "The server at " + member.agent() + " is not an agent of " + id() + ".");
        }
        return new NodeProcessView(
                member.id(),
                member.address(),
                view.state(),
                view.pid(),
                view.sinceMillis(),
                view.exitStatus(),
                view.restarts(),
                view.note(),
                view.pausable());
    }

    private static String unexpected(Response answer) {
        return "Its agent answered with status " + answer.status() + ".";
    }

    private synchronized void seen(NodeProcessView next) {
        ProcessState state = next.state();
        boolean changed = last.state() != state;
        last = next;
        if (changed) {
            long now = System.currentTimeMillis();
            events.accept(new NodeProcessEvent(now, id(), state, "is " + state.word()));
        }
    }
}
