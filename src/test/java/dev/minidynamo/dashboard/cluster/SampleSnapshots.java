package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.NodeSnapshot.LastReport;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Snapshots of clusters whose nodes are in given conditions, for tests. */
public final class SampleSnapshots {

    public static final long NOW = 1_000_000_000;

    private SampleSnapshots() {}

    /** The configuration of a cluster with the nodes n1, n2 and so on. */
    public static ClusterConfig cluster(int nodes) {
        List<ClusterConfig.Member> members =
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(i -> new NodeId("n" + i))
                        .map(id -> new ClusterConfig.Member(id, id + ":1", "", null))
                        .toList();
        return new ClusterConfig("demo", members, 64, 3, 2, 2);
    }

    /** A cluster whose nodes are in these conditions, n1 first. */
    public static ClusterSnapshot snapshot(NodeCondition... conditions) {
        ClusterConfig config = cluster(conditions.length);
        List<NodeSnapshot> nodes =
                IntStream.range(0, conditions.length)
                        .mapToObj(i -> node(config, "n" + (i + 1), conditions[i]))
                        .toList();
        return new ClusterSnapshot(NOW, new Ring(config), nodes, List.of());
    }

    /** A cluster whose nodes are all up. */
    public static ClusterSnapshot healthy(int nodes) {
        NodeCondition[] up = new NodeCondition[nodes];
        Arrays.fill(up, NodeCondition.UP);
        return snapshot(up);
    }

    private static NodeSnapshot node(ClusterConfig config, String id, NodeCondition condition) {
        boolean answers = !condition.stopped();
        String ring = Long.toHexString(new Ring(config).fingerprint());
        NodeReport report =
                SampleReports.with(
                        Map.of(
                                "startedMillis",
                                NOW - 44_000,
                                "ringFingerprint",
                                ring,
                                "store",
                                Map.of("liveKeys", 1204)));
        return new NodeSnapshot(
                view(id, answers ? ProcessState.UP : ProcessState.KILLED, ""),
                condition,
                NOW - 12_000,
                new LastReport(report, answers ? NOW : NOW - 14_000, answers));
    }

    /** What the agent says of the process of a node. */
    public static NodeProcessView view(String id, ProcessState state, String note) {
        return new NodeProcessView(new NodeId(id), id + ":1", state, 7L, 0, null, 0, note, true);
    }

    /**
     * Returns the same cluster, in which the snapshot of one node is replaced by {@code changed}.
     */
    public static ClusterSnapshot with(ClusterSnapshot all, NodeSnapshot changed) {
        List<NodeSnapshot> nodes =
                all.nodes().stream().map(n -> n.id().equals(changed.id()) ? changed : n).toList();
        return new ClusterSnapshot(NOW, all.ring(), nodes, all.links());
    }

    /** Returns the same cluster, in which one node has sent a report with the given fields. */
    public static ClusterSnapshot told(
            ClusterSnapshot all, String id, Map<String, Object> response) {
        NodeSnapshot old =
                all.nodes().stream().filter(n -> n.id().equals(id)).findFirst().orElseThrow();
        NodeReport report = SampleReports.with(response);
        return with(
                all,
                new NodeSnapshot(
                        old.view(),
                        old.condition(),
                        old.sinceMillis(),
                        new LastReport(report, old.lastReport().atMillis(), old.answering())));
    }

    /** The same cluster, in which a node cannot catch up without another one. */
    public static ClusterSnapshot waiting(ClusterSnapshot all, String id, String awaited) {
        return told(
                all,
                id,
                Map.of(
                        "ringFingerprint",
                        Long.toHexString(all.ring().fingerprint()),
                        "pendingPartitions",
                        List.of(List.of(0, 9)),
                        "antiEntropy",
                        Map.of("waitsFor", List.of(awaited))));
    }

    /** A cluster in which n1 keeps this many hints for n2. */
    public static ClusterSnapshot hinted(long count, NodeCondition... conditions) {
        ClusterSnapshot all = snapshot(conditions);
        return told(
                all,
                "n1",
                Map.of(
                        "startedMillis",
                        NOW - 44_000,
                        "ringFingerprint",
                        Long.toHexString(all.ring().fingerprint()),
                        "hints",
                        Map.of(
                                "count",
                                count,
                                "targets",
                                List.of(Map.of("target", "n2", "count", count, "delivered", 5)))));
    }

    /** The same cluster, with these links cut, such as {@code n1-n2}, for another 21 seconds. */
    public static ClusterSnapshot cut(ClusterSnapshot all, String... links) {
        NodeReport.Link cut = new NodeReport.Link(true, 0, 0, 0);
        return new ClusterSnapshot(
                NOW,
                all.ring(),
                all.nodes(),
                Stream.of(links)
                        .map(ends -> ends.split("-"))
                        .map(e -> new ClusterSnapshot.Link(e[0], e[1], cut, NOW + 21_000))
                        .toList());
    }
}
