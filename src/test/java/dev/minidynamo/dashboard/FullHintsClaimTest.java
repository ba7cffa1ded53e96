package dev.minidynamo.dashboard;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.live.ClusterHeadline;
import dev.minidynamo.dashboard.live.ClusterHealthFacts;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tests that the page and the health endpoint report failing writes correctly while the hints are
 * at their limit.
 */
@Execution(ExecutionMode.CONCURRENT)
class FullHintsClaimTest {

    @ParameterizedTest(name = "{1} of {0} nodes down, at most {2} hints and {3} bytes")
    @CsvSource({
        "5, 2, 3, 99999, true",
        "5, 2, 999, 300, true",
        "5, 2, 999, 0, true",
        "5, 2, 999, 99999, false",
        "5, 1, 3, 99999, false",
        "3, 1, 3, 99999, false"
    })
    void failingWritesAreReported(
            int nodes, int down, int maxHints, long maxBytes, boolean writesFail) {
        Story story =
                Story.ofNodes(nodes)
                        .hints(_ ->
                                new HintOptions(
                                        maxBytes, maxHints, hours(3), SyncMode.ALWAYS, 32 << 10))
                        .start();
        story.nodes().subList(nodes - down, nodes).forEach(story::kill);
        story.waitFor(seconds(5));
        List<WriteOutcome> outcomes =
                keys(0, 100).stream().map(key -> story.tryPut(N1, key, w(2))).toList();
        story.waitFor(seconds(2));

        ClusterSnapshot snapshot = snapshotOf(story);
        assertThat(outcomes.stream().allMatch(WriteOutcome.Written.class::isInstance))
                .isEqualTo(!writesFail);
        assertThat(DashboardHealthIndicators.cluster(snapshot).getStatus().getCode())
                .isEqualTo(writesFail ? "DOWN" : "UP");
        assertThat(new ClusterHealthFacts(snapshot).sentence())
                .contains(writesFail ? "some writes fail" : "writes OK");
        assertThat(new ClusterHeadline(snapshot).brief().contains("writes of some keys fail"))
                .isEqualTo(writesFail);
        assertThat(snapshot.nodes().getFirst().report().hasProblem("hint limit"))
                .isEqualTo(writesFail);
        if (writesFail) {
            String reason = maxBytes == 0 ? "switched off" : "at their limit";
            assertThat(new ClusterHealthFacts(snapshot).sentence()).contains(reason);
            assertThat(new ClusterHeadline(snapshot).brief()).contains(reason);
            assertThat(snapshot.nodes().getFirst().report().problems().toString()).contains(reason);
        }
    }

    private static ClusterSnapshot snapshotOf(Story story) {
        Ring ring = story.node(N1).ring();
        Map<NodeId, NodeReport> reports = new TreeMap<>();
        story.cluster().nodes.stream()
                .filter(node -> node.node() != null)
                .forEach(node -> reports.put(node.id, reportOf(node.node())));
        List<NodeSnapshot> nodes = new ArrayList<>();
        for (NodeId id : ring.nodes()) {
            Map<NodeId, NodeReport> others = new TreeMap<>(reports);
            NodeReport report = others.remove(id);
            nodes.add(
                    report == null
                            ? new NodeSnapshot(
                                    SampleSnapshots.view(id.value(), ProcessState.KILLED, ""),
                                    NodeCondition.DOWN,
                                    0,
                                    NodeSnapshot.LastReport.NOTHING)
                            : new NodeSnapshot(
                                    SampleSnapshots.view(id.value(), ProcessState.UP, ""),
                                    NodeCondition.of(id.value(), report, others.values()),
                                    0,
                                    new NodeSnapshot.LastReport(report, 1, true)));
        }
        return new ClusterSnapshot(1, ring, nodes, List.of());
    }

    private static NodeReport reportOf(Node node) {
        ObjectNode json = JsonMapping.MAPPER.valueToTree(node.status());
        json.set("peers", json.get("failureDetector"));
        json.set(
                "pendingPartitions",
                JsonMapping.MAPPER.valueToTree(
                        NodeReport.ranges(node.catchUp().pendingPartitionSet())));
        json.put("mode", "sloppy");
        return JsonMapping.MAPPER.treeToValue(json, NodeReport.class);
    }
}
