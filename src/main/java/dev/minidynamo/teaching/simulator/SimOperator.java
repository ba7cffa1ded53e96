package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/** A simulated operator, who adds and removes nodes until the ring has the intended members. */
public final class SimOperator {

    private static final long RETRY_MILLIS = 500;
    private static final long TIMEOUT_MILLIS = 5_000;

    private final SimCluster cluster;
    private long wished = -1;
    private String objection = "";
    private long askedMillis = -TIMEOUT_MILLIS;

    SimOperator(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Sets the intended members: the nodes whose bits are set. */
    public void wish(long members) {
        boolean first = wished < 0;
        wished = members;
        if (first) {
            look();
        }
    }

    /** Adds a node to the intended members or, if it is one of them, removes it. */
    public void wishOther(SimNode node) {
        wish((wished < 0 ? cluster.spec.firstMembers() : wished) ^ 1L << node.index);
    }

    /** Whether the ring has the intended members. */
    boolean isContent(Membership now) {
        return wished < 0
                || (now.leaving() == null
                        && cluster.nodes.stream()
                                .allMatch(node -> now.contains(node.id) == isWished(node)));
    }

    private boolean isWished(SimNode node) {
        return (wished >>> node.index & 1) == 1;
    }

    private void look() {
        cluster.after(RETRY_MILLIS, this::look);
        for (SimNode node : cluster.nodes) {
            Node running = node.paused() ? null : node.node();
            if (running != null && running.gossip().isMember() && isWished(node)) {
                ask(node, running);
                return;
            }
        }
    }

    private void ask(SimNode node, Node running) {
        if (cluster.loop.nowMillis() - askedMillis < TIMEOUT_MILLIS) {
            return;
        }
        Membership next = next(running.ring().members());
        if (next != null) {
            askedMillis = cluster.loop.nowMillis();
            cluster.loop.at(
                    cluster.loop.nowNanos(),
                    node.process(),
                    () -> running.ringChanges().change(next, this::hear));
        }
    }

    private void hear(String why) {
        askedMillis = 0;
        objection = why.isEmpty() ? "" : "the ring cannot change yet: " + why;
    }

    /** Returns the reason why the nodes refused the last change, or an empty text. */
    public String objection() {
        return objection;
    }

    /**
     * Returns the members after the next change, or null if the ring needs no change or cannot
     * change now. Starts the node that joins. Dead nodes are removed first, because they block all
     * other changes.
     */
    private @Nullable Membership next(Membership now) {
        int spare = now.config().nodes().size() - now.config().n();
        List<SimNode> leaving =
                cluster.nodes.stream()
                        .filter(node -> now.contains(node.id) && !isWished(node))
                        .toList();
        List<SimNode> dead =
                leaving.stream()
                        .filter(node -> node.node() == null)
                        .sorted(
                                Comparator.comparing(
                                        node -> !node.isGone())) // They cannot come back.
                        .limit(spare)
                        .toList();
        if (!dead.isEmpty()) {
            dead.forEach(SimNode::takeAway);
            return now.without(dead.stream().map(node -> node.id).toArray(NodeId[]::new));
        }
        for (SimNode node : cluster.nodes) {
            if (isWished(node) && !now.contains(node.id)) {
                node.bootAsNewcomer();
                return now.with(SimClusterSpec.member(node.index));
            }
        }
        boolean mayLeave = spare > 0 && now.leaving() == null && !leaving.isEmpty();
        return mayLeave ? now.leaving(leaving.getFirst().id) : null;
    }
}
