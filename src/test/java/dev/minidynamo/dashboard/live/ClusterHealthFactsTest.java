package dev.minidynamo.dashboard.live;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.hinted;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;
import static dev.minidynamo.dashboard.live.ClusterViewTest.figure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.live.NodeFigures.Figure;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The sentence that sums up the health of a cluster, and the level that colours it. */
class ClusterHealthFactsTest {

    private static String sentence(ClusterSnapshot snapshot) {
        return new ClusterHealthFacts(snapshot).sentence();
    }

    @Test
    void theHealthSentenceSaysWhatIsLostAndWhatMayStillBeLost() {
        assertThat(sentence(hinted(37, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP)))
                .isEqualTo(
                        "2 of 3 nodes up · writes OK (W=2) · n2 down 12 s · 37 hints waiting · can"
                                + " lose 0 more nodes");
        assertThat(sentence(snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP)))
                .isEqualTo(
                        "3 of 3 nodes up · writes OK (W=2) · no hints waiting · can lose 1 node");
        assertThat(sentence(hinted(1, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.PAUSED)))
                .isEqualTo(
                        "1 of 3 nodes up · writes refused (W=2) · reads refused (R=2) · n2 down 12"
                            + " s · n3 paused 12 s · 1 hint waiting · needs 1 more node to serve"
                            + " all keys");
    }

    @Test
    void theHealthSentenceSaysThroughWhichNodesWritesSucceed() {
        ClusterSnapshot split =
                cut(
                        snapshot(NodeCondition.CUT_OFF, NodeCondition.UP, NodeCondition.UP),
                        "n1-n2",
                        "n1-n3");
        assertThat(sentence(split))
                .startsWith(
                        "2 of 3 nodes up · writes only through n2 and n3 (W=2) · n1 cut off 12 s");
        ClusterSnapshot halves = cut(healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4");
        assertThat(sentence(halves)).contains("writes OK (W=2)");
    }

    @Test
    void theHealthSentenceCountsNoFullDiskForWrites() {
        NodeCondition up = NodeCondition.UP;
        NodeCondition full = NodeCondition.DISK_FULL;
        assertThat(sentence(snapshot(up, up, full)))
                .isEqualTo(
                        "2 of 3 nodes up · writes OK (W=2) · n3 disk full 12 s · no hints waiting ·"
                                + " can lose 0 more nodes");
        ClusterSnapshot two = snapshot(up, full, full);
        assertThat(sentence(two))
                .contains("writes refused (W=2) · n2 disk full")
                .endsWith("needs 1 more node to serve all keys");
        assertThat(new ClusterHealthFacts(two).level()).isEqualTo("lost");
        assertThat(ClusterView.of(two, Map.of()))
                .returns("disk full", view -> view.head("n3").word());
    }

    @Test
    void theHealthSentenceSpeaksOfTheKeyThatIsWorstOff() {
        NodeCondition up = NodeCondition.UP;
        NodeCondition down = NodeCondition.DOWN;
        assertThat(sentence(snapshot(up, up, up, up, up)))
                .endsWith("can lose 1 node (2 for sloppy reads and writes)");
        assertThat(sentence(snapshot(up, up, up, up, down)))
                .endsWith("can lose 0 more nodes (1 for sloppy reads and writes)");
        assertThat(sentence(snapshot(up, up, up, down, down)))
                .endsWith(
                        "lists and some strict requests refused · sloppy reads and writes can lose"
                                + " 0 more nodes");

        ClusterSnapshot two = snapshot(up, up, down, down, down);
        assertThat(sentence(two))
                .contains("writes OK (W=2) · some keys cannot be read · n3 down")
                .endsWith("needs 1 more node to serve all keys (2 for strict requests)");
        assertThat(new ClusterHealthFacts(two).level()).isEqualTo("lost");
        assertThat(sentence(snapshot(up, down, down, down, down)))
                .endsWith("needs 2 more nodes to serve all keys (3 for strict requests)");
    }

    @Test
    void aClusterWhoseRequestsAreStrictIsJudgedByThese() {
        NodeCondition up = NodeCondition.UP;
        ClusterSnapshot sloppy = snapshot(up, up, NodeCondition.DOWN, NodeCondition.DOWN);
        String ring = Long.toHexString(sloppy.ring().fingerprint());
        ClusterSnapshot strict =
                told(sloppy, "n1", Map.of("mode", "strict", "ringFingerprint", ring));

        assertThat(new ClusterHealthFacts(sloppy).level()).isEqualTo("degraded");
        assertThat(new ClusterHealthFacts(strict).level()).isEqualTo("lost");
        assertThat(new ClusterHeadline(strict).text())
                .isEqualTo("n3 and n4 are down, so strict requests fail for some keys.");
    }

    /** Returns the report fields of a node that has not received these partitions yet. */
    private static Map<String, Object> waiting(ClusterSnapshot all, int first, int last) {
        return Map.of(
                "startedMillis",
                NOW - 44_000,
                "ringFingerprint",
                Long.toHexString(all.ring().fingerprint()),
                "pendingPartitions",
                List.of(List.of(first, last)));
    }

    @Test
    void theHealthSentenceDoesNotCountNodesThatAreCatchingUp() {
        ClusterSnapshot four = healthy(4);
        ClusterSnapshot moving = told(four, "n4", waiting(four, 0, Ring.PARTITIONS - 1));
        assertThat(sentence(four)).endsWith("can lose 1 node (2 for sloppy reads and writes)");
        assertThat(sentence(moving))
                .endsWith(
                        "can lose 0 nodes (1 for sloppy reads and writes) until n4 has caught up");
        assertThat(new ClusterHealthFacts(moving).level()).isEqualTo("degraded");

        ClusterSnapshot snapshot =
                snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        assertThat(sentence(told(snapshot, "n4", waiting(snapshot, 0, Ring.PARTITIONS - 1))))
                .endsWith("can lose 0 more nodes until n4 has caught up");
    }

    @Test
    void thePageSaysThatNewKeysAreRefusedAndWhy() {
        Map<String, Object> full =
                Map.of(
                        "ringFingerprint",
                        Long.toHexString(healthy(3).ring().fingerprint()),
                        "store",
                        Map.of(
                                "keys",
                                9,
                                "liveKeys",
                                1,
                                "tombstones",
                                2,
                                "indexBytes",
                                10,
                                "indexBytesMost",
                                10,
                                "deadIndexBytes",
                                9),
                        "problems",
                        List.of(new NodeProblem(NodeProblem.MEMORY, "Wait.")));
        ClusterSnapshot one = told(healthy(3), "n2", full);
        ClusterSnapshot two = told(one, "n3", full);

        assertThat(new ClusterHeadline(one).text())
                .isEqualTo("n2 is out of memory for keys, but writes go on. n2 reports: Wait.");
        assertThat(sentence(two)).contains("new keys refused (W=2)").doesNotContain("can lose");
        assertThat(ClusterView.of(two, Map.of()))
                .returns(
                        "n2 and n3 are out of memory for keys, so new keys are refused. n2 reports:"
                                + " Wait.",
                        view -> view.health().headline())
                .returns("lost", view -> view.health().level())
                .returns("6", figure("n2", Figure.EXPIRED))
                .returns(
                        "10\u00a0B of\u00a010\u00a0B, 90\u00a0% deleted or expired",
                        figure("n2", Figure.MEMORY));
    }

    @Test
    void theHealthSentenceSaysBeforehandThatTheMemoryForKeysIsFull() {
        ClusterSnapshot all =
                told(
                        healthy(3),
                        "n2",
                        Map.of("store", Map.of("indexBytes", 9, "indexBytesMost", 10)));
        assertThat(sentence(all)).contains("writes OK (W=2) · n2 almost out of memory for keys");
        assertThat(new ClusterHealthFacts(all).level()).isEqualTo("degraded");
    }

    @Test
    void aFolderThatANodeRefusesIsInTheHeadline() {
        NodeProblem problem = new NodeProblem(NodeProblem.FOLDER, "This node refuses n1.");
        ClusterSnapshot all = told(healthy(3), "n2", Map.of("problems", List.of(problem)));
        assertThat(new ClusterHeadline(all).text()).endsWith(". n2 reports: This node refuses n1.");
        assertThat(new ClusterHealthFacts(all).level()).isEqualTo("degraded");
    }

    @Test
    void aNewClusterIsHealthyAlthoughItsListsNeedAllNodes() {
        ClusterSnapshot all = healthy(3);
        for (String id : List.of("n1", "n2", "n3")) {
            all = told(all, id, waiting(all, 0, Ring.PARTITIONS - 1));
        }
        assertThat(sentence(all))
                .contains("can lose 0 nodes (1 for sloppy reads and writes) until");
        assertThat(new ClusterHealthFacts(all).level()).isEqualTo("ok");
    }

    @Test
    void theAnnouncementHoldsNothingThatChangesEverySecond() {
        ClusterSnapshot early = hinted(37, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        ClusterSnapshot later =
                new ClusterSnapshot(NOW + 5_000, early.ring(), early.nodes(), early.links());
        assertThat(new ClusterHealthFacts(later).announcement())
                .isEqualTo(new ClusterHealthFacts(early).announcement());
        assertThat(sentence(later)).isNotEqualTo(sentence(early));
    }

    @Test
    void aFileThatTheClusterDoesNotFollowIsNamedButIsNoFault() {
        String ring = Long.toHexString(healthy(3).ring().fingerprint());
        ClusterSnapshot all =
                told(
                        healthy(3),
                        "n2",
                        Map.of("ringFingerprint", ring, "nodesFileDifference", "It differs."));
        assertThat(new ClusterHealthFacts(all).nodesFileDifference())
                .isEqualTo("n2 reports: It differs.");
        assertThat(new ClusterHealthFacts(all).level()).isEqualTo("ok");
        assertThat(new ClusterHealthFacts(healthy(3)).nodesFileDifference()).isEmpty();
    }

    @Test
    void nodesOnAnotherRingAreNamedInTheSentence() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP);
        ClusterSnapshot other =
                told(all, "n3", Map.of("startedMillis", NOW - 1, "ringFingerprint", "abc"));
        assertThat(sentence(other))
                .startsWith("3 of 3 nodes up · n3 on a different ring than this");
        assertThat(new ClusterHealthFacts(other).level()).isEqualTo("degraded");
    }
}
