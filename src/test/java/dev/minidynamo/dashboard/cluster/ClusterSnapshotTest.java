package dev.minidynamo.dashboard.cluster;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.dashboard.live.ClusterHealthFacts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What a snapshot says of a cluster: the condition of each node, and what the nodes can serve. */
class ClusterSnapshotTest {

    /** Returns the report of a node that sees its peers with this liveness, starting with n1. */
    private static NodeReport hearing(boolean diskFull, String... liveness) {
        List<Map<String, String>> peers =
                IntStream.range(0, liveness.length)
                        .mapToObj(i -> Map.of("id", "n" + (i + 1), "liveness", liveness[i]))
                        .toList();
        return SampleReports.with(
                Map.of(
                        "peers", Map.of("peers", peers),
                        "store", Map.of("log", Map.of("spaceShort", diskFull))));
    }

    @Test
    void aNodeThatAnswersIsInTheConditionThatMostOthersConfirm() {
        NodeReport fine = hearing(false, "UP", "UP", "UP");
        NodeReport full = hearing(true, "UP", "UP", "UP");
        NodeReport lost = hearing(false, "DOWN", "UP", "UP");
        NodeReport late = hearing(false, "SUSPECT", "UP", "UP");
        assertThat(NodeCondition.of("n1", fine, List.of(fine, fine))).isEqualTo(NodeCondition.UP);
        assertThat(NodeCondition.of("n1", full, List.of(fine, fine)))
                .isEqualTo(NodeCondition.DISK_FULL);
        assertThat(NodeCondition.of("n1", full, List.of(lost, lost)))
                .isEqualTo(NodeCondition.CUT_OFF);
        assertThat(NodeCondition.of("n1", fine, List.of(late, lost)))
                .isEqualTo(NodeCondition.SUSPECT);
        assertThat(NodeCondition.of("n1", fine, List.of(fine, lost))).isEqualTo(NodeCondition.UP);
        assertThat(NodeCondition.of("n1", fine, List.of())).isEqualTo(NodeCondition.UP);
    }

    @Test
    void bothHalvesOfASplitNetworkTakeWrites() {
        NodeReport here = hearing(false, "UP", "UP", "DOWN", "DOWN");
        NodeReport there = hearing(false, "DOWN", "DOWN", "UP", "UP");
        assertThat(NodeCondition.of("n1", here, List.of(here, there, there)))
                .isEqualTo(NodeCondition.UP);
        ClusterSnapshot split = cut(healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4");
        assertThat(new ClusterHealthFacts(split).sentence())
                .startsWith("4 of 4 nodes up · writes OK (W=2) · 4 links");
    }

    private static Map<String, Object> missing(String peer) {
        Map<String, String> peerStatus = Map.of("id", peer, "liveness", "DOWN");
        return Map.of("peers", Map.of("peers", List.of(peerStatus)));
    }

    @Test
    void nodesThatConsiderEachOtherDownFormNoQuorum() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.DOWN);
        ClusterSnapshot parted = told(told(all, "n1", missing("n2")), "n2", missing("n1"));
        assertThat(all.availability().takesWrites()).isTrue();
        assertThat(parted.availability().takesWrites()).isFalse();
    }

    @Test
    void writesDependOnTheNodeThatBridgesACutLink() {
        ClusterSnapshot parted =
                cut(snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP), "n1-n2");
        assertThat(parted.availability().losesWritesWithout("n3")).isTrue();
        assertThat(parted.availability().losesWritesWithout("n1")).isFalse();
        assertThat(parted.availability().losesWritesWith(List.of(Link.cut("n1", "n3")))).isFalse();
        assertThat(new ClusterHealthFacts(parted).sentence()).endsWith("can lose 0 nodes");
    }

    @ParameterizedTest
    @CsvSource({"3, -1, lost", "5, 1, degraded"})
    void aClusterCutInPartsServesWhatItsLargestPartCanServe(int nodes, int spare, String level) {
        ClusterSnapshot parted = cut(healthy(nodes), "n1-n2", "n1-n3", "n2-n3");
        assertThat(parted.availability().spare()).isEqualTo(spare);
        assertThat(new ClusterHealthFacts(parted).level()).isEqualTo(level);
        assertThat(parted.availability().losesWritesWithout("n1")).isFalse();
    }

    @Test
    void aNodeThatIsCutOffIsAskedOnlyIfNoOtherIsThere() {
        ClusterSnapshot all = snapshot(NodeCondition.CUT_OFF, NodeCondition.DOWN, NodeCondition.UP);
        assertThat(all.nodesToAsk()).extracting(NodeSnapshot::id).containsExactly("n3");
        ClusterSnapshot alone =
                snapshot(NodeCondition.CUT_OFF, NodeCondition.DOWN, NodeCondition.DOWN);
        assertThat(alone.nodesToAsk()).extracting(NodeSnapshot::id).containsExactly("n1");
        assertThat(
                        snapshot(NodeCondition.DOWN, NodeCondition.DOWN, NodeCondition.DOWN)
                                .nodesToAsk())
                .isEmpty();
    }
}
