package dev.minidynamo.teaching.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the clients' requests. A request can wait until the client's previous request has ended.
 * Patient clients also wait for a node that is down, and send the request as soon as the node is
 * ready again.
 *
 * <p>A request directly after the start of a node is a hard test, because the node then knows least
 * about its peers. If a client waits for its previous request, the order of the two requests is
 * certain.
 */
public final class SimClients {

    public interface Invoker {

        /** Sends a request to a running node. */
        void invoke(PlanStep.Request request);

        /** Whether a request was sent to its coordinator and has not been answered. */
        boolean isUnanswered(int id);
    }

    private final SimCluster cluster;
    private final Invoker invoker;
    private final Map<Integer, PlanStep.Request> open = new LinkedHashMap<>();
    private final Map<Integer, List<PlanStep.Request>> followers = new LinkedHashMap<>();
    private List<PlanStep.Request> waiting = new ArrayList<>();
    private boolean stopped;

    public SimClients(SimCluster cluster, Invoker invoker) {
        this.cluster = cluster;
        this.invoker = invoker;
    }

    public void submit(PlanStep.Request request) {
        if (open.containsKey(request.after())) {
            followers.computeIfAbsent(request.after(), id -> new ArrayList<>()).add(request);
            open.put(request.id(), request);
        } else {
            send(request);
        }
    }

    private void send(PlanStep.Request request) {
        if (stopped) {
            return;
        }
        open.put(request.id(), request);
        SimNode node = cluster.nodes.get(request.node());
        boolean down = node.node() == null;
        if (down && cluster.spec.patient() && node.isNamed()) {
            waiting.add(request);
        } else if (down) {
            ended(request.id());
        } else {
            invoker.invoke(request);
        }
    }

    /** Called when a request has been answered or its coordinator has ended. */
    public void ended(int id) {
        open.remove(id);
        List<PlanStep.Request> next = followers.remove(id);
        if (next != null) {
            next.forEach(this::send);
        }
    }

    public void nodeReady(SimNode node) {
        List<PlanStep.Request> before = waiting;
        waiting = new ArrayList<>();
        for (PlanStep.Request request : before) {
            if (request.node() == node.index) {
                invoker.invoke(request);
            } else {
                waiting.add(request);
            }
        }
    }

    public void nodeEnded(SimNode node) {
        List<PlanStep.Request> broken = new ArrayList<>();
        for (PlanStep.Request request : open.values()) {
            boolean sent = invoker.isUnanswered(request.id());
            if (request.node() == node.index && sent) {
                broken.add(request);
            }
        }
        broken.forEach(request -> ended(request.id()));
    }

    /** Cancels all requests that have not been sent. */
    public void abandonAll() {
        stopped = true;
        waiting.clear();
        followers.clear();
    }
}
