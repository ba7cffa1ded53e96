package dev.minidynamo.app.cluster;

import dev.minidynamo.config.HostPort;
import dev.minidynamo.store.membership.NodesFileRingChange;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of a user's folder, without processes: nodes.json, the ring that the nodes have saved,
 * and the nodes that have a data folder. The store's own rule decides how a changed file changes
 * the ring.
 *
 * @param file null if the folder has no nodes.json
 * @param ring null before the first start
 */
record ClusterModel(ClusterConfig file, Membership ring, Set<NodeId> folders) {

    static final ClusterConfig SHIPPED = ofSize(3);
    static final ClusterModel CLONE = new ClusterModel(SHIPPED, null, Set.of());

    static ClusterConfig ofSize(int size) {
        List<Member> nodes =
                IntStream.rangeClosed(1, size).mapToObj(i -> member("n" + i, 9000 + i)).toList();
        int n = Math.min(size, 3);
        return new ClusterConfig("demo", nodes, 64, n, n / 2 + 1, n / 2 + 1, List.of("cart/"));
    }

    static Member member(String id, int port) {
        return new Member(new NodeId(id), "127.0.0.1:" + port, "", null);
    }

    static HostPort portAfter(List<Member> nodes) {
        int highest =
                nodes.stream()
                        .mapToInt(node -> HostPort.parse(node.address()).port())
                        .max()
                        .orElseThrow();
        return new HostPort("127.0.0.1", highest + 1);
    }

    StartFacts facts(Integer nodesFlag) {
        boolean isDefault = file == null || file.equals(SHIPPED);
        return new StartFacts(
                "nodes.json",
                file,
                /* overridden= */ false,
                isDefault ? ClusterModel::ofSize : null,
                nodesFlag,
                ring,
                Path.of("data"),
                folders);
    }

    StartPlan plan(Integer nodesFlag) {
        return StartPlan.decide(facts(nodesFlag), ClusterModel::portAfter);
    }

    List<String> lines(Integer nodesFlag) {
        return StartNotes.lines(facts(nodesFlag), plan(nodesFlag));
    }

    ClusterModel withFile(ClusterConfig edited) {
        return new ClusterModel(edited, ring, folders);
    }

    /**
     * Returns the state after a start, once the nodes have made their changes to the ring. A
     * refused start changes nothing.
     */
    ClusterModel start(Integer nodesFlag) {
        StartPlan plan = plan(nodesFlag);
        if (!plan.refusal().isEmpty()) {
            return this;
        }
        Membership next = Membership.of(plan.file()).agreed();
        if (ring != null) {
            Membership saved = ring.updatedBy(plan.cluster());
            next =
                    Objects.requireNonNullElse(
                            new NodesFileRingChange(plan.file()).next(saved), saved);
        }
        Set<NodeId> started = new HashSet<>(folders);
        plan.nodes().forEach(node -> started.add(node.id()));
        ClusterModel running = new ClusterModel(file, next, started);
        for (NodeId newcomer : plan.newcomers()) {
            running = running.add(newcomer, plan.file());
        }
        return running;
    }

    /** Lets a node join, as the dashboard does in a cluster that runs with {@code fileOfNodes}. */
    ClusterModel add(NodeId node, ClusterConfig fileOfNodes) {
        String address =
                fileOfNodes.ids().contains(node)
                        ? fileOfNodes.member(node).address()
                        : portAfter(
                                        Stream.concat(
                                                        ring.config().nodes().stream(),
                                                        fileOfNodes.nodes().stream())
                                                .toList())
                                .toString();
        Set<NodeId> more = new HashSet<>(folders);
        more.add(node);
        return new ClusterModel(file, ring.with(new Member(node, address, "", null)), more);
    }

    ClusterModel remove(NodeId node) {
        return new ClusterModel(file, ring.leaving(node).without(node), folders);
    }
}
