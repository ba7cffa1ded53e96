package dev.minidynamo.process;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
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

    /** The number of actions that the agent has confirmed. The monitor guards this field. */
    private long actions;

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
        long actionsBefore;
        synchronized (this) {
            actionsBefore = actions;
        }
        NodeProcessView observed = observe();
        synchronized (this) {
            // An answer from before an action would make it seem that the action has been undone.
            if (actions == actionsBefore) {
                update(observed);
            }
        }
    }

    private NodeProcessView observe() {
        try {
            return askAgent("GET", "", STATUS_TIMEOUT);
        } catch (ControlException e) {
            ProcessState state =
                    http.isHealthy(member.address()) ? ProcessState.UP : ProcessState.UNKNOWN;
            return viewWithoutAgent(state, view.sinceMillis(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void requirePossible(Action action) {
        askAgent("GET", "", ACTION_TIMEOUT).requirePossible(action);
    }

    @Override
    public NodeProcessView act(Action action) {
        NodeProcessView result = askAgent("POST", "/" + action.word(), ACTION_TIMEOUT);
        synchronized (this) {
            actions++;
            update(result);
        }
        return result;
    }

    private NodeProcessView askAgent(String method, String subpath, Duration timeout) {
        String agent = member.agent();
        if (agent == null) {
            throw new ControlException(
                    "nodes.json has no agent for "
                            + id()
                            + ", so the dashboard cannot control it.");
        }
        boolean isAction = method.equals("POST");
        return switch (http.at(new Server(agent, agent), timeout)
                .agent(method, id() + subpath, NodeProcessView.class)) {
            case NodeResult.Answered<NodeProcessView> answered -> withOwnAddress(answered.value());
            case NodeResult.Refused<NodeProcessView>(ServerAnswer answer) when answer.ok() ->
                    throw new ControlException(
                            "The server at " + agent + " is not an agent of " + id() + ".");
            case NodeResult.Refused<NodeProcessView>(ServerAnswer answer) -> {
                String detail = isAction ? answer.http().detail() : "";
                throw new ControlException(
                        detail.isEmpty()
                                ? "Its agent answered with status " + answer.status() + "."
                                : detail);
            }
            case NodeResult.Silent<NodeProcessView>(Server _, IOException cause) -> {
                String problem =
                        isAction && cause instanceof HttpTimeoutException
                                ? " has not answered yet. It may be waiting for the drain of its"
                                        + " node."
                                : " does not answer.";
                throw new ControlException(
                        "The agent of " + id() + " at " + agent + problem, cause);
            }
        };
    }

    /**
     * Keeps the node's address that this process uses, because the agent may use a different one.
     */
    private NodeProcessView withOwnAddress(NodeProcessView reported) {
        return new NodeProcessView(
                member.id(),
                member.address(),
                reported.state(),
                reported.pid(),
                reported.sinceMillis(),
                reported.exitStatus(),
                reported.restarts(),
                reported.note(),
                reported.pausable(),
                reported.resumesAtMillis());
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
