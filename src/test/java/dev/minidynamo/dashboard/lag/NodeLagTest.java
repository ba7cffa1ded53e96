package dev.minidynamo.dashboard.lag;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.live.ChartSeries;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** How many keys a node lacks, in its column and in the chart. */
class NodeLagTest {

    /** A cluster in which n2 is down, and n1 and n3 each have these keys and hints for n2. */
    private static ClusterSnapshot withoutN2(long keys, long hints) {
        Map<String, Object> report =
                Map.of(
                        "store", Map.of("keys", keys, "liveKeys", keys),
                        "hints",
                                Map.of("targets", List.of(Map.of("target", "n2", "count", hints))));
        return told(told(snapshot(UP, DOWN, UP), "n1", report), "n3", report);
    }

    private static NodeLag lagOfN2(ClusterSnapshot cluster) {
        return cluster.lagOf(cluster.node("n2").orElseThrow());
    }

    @Test
    void aNodeLacksNoMoreKeysThanThereAre() {
        assertThat(lagOfN2(withoutN2(5, 3)))
                .extracting(NodeLag::keys, NodeLag::accuracy)
                .containsExactly(5L, NodeLag.Accuracy.ESTIMATE);
        assertThat(lagOfN2(withoutN2(100, 3)).keys()).isEqualTo(6);
    }

    @Test
    void aKeyForWhichTwoNodesKeepAHintCountsOnce() {
        SampleCopies copies =
                new SampleCopies()
                        .copy("tea", "mint", 30_000, "n1", "n3")
                        .hint("tea", "black", 60_000, "n1", "n2")
                        .hint("tea", "mint", 30_000, "n3", "n2");
        assertThat(lagOfN2(copies.in(withoutN2(100, 1))).keys()).isEqualTo(1);
    }

    @Test
    void theChartHasAGapOnlyWhileNothingIsKnown() {
        ChartSeries.Sample unknown = new ChartSeries().add(withoutN2(5, 0));
        assertThat(unknown.lackingUnknown()).contains("n2");
        assertThat(unknown.lacking()).containsEntry("n2", 0L);
        assertThat(new ChartSeries().add(withoutN2(5, 1)).lackingUnknown()).doesNotContain("n2");
    }

    @Test
    void theBarAndTheNumberOfKeysAgreeBeforeAndAfterARestart() {
        Map<String, Object> store = Map.of("keys", 10, "liveKeys", 10);
        Map<String, Object> hint = Map.of("target", "n2", "count", 1, "oldestAgeMillis", 30_000);
        Map<String, Object> keeper =
                Map.of("store", store, "hints", Map.of("targets", List.of(hint)));
        SampleCopies copies =
                new SampleCopies()
                        .copy("tea", "mint", 30_000, "n1", "n3")
                        .hint("tea", "black", 60_000, "n1", "n2")
                        .hint("tea", "mint", 30_000, "n3", "n2");
        for (NodeCondition n2 : List.of(DOWN, UP)) {
            ClusterSnapshot cluster = told(told(snapshot(UP, n2, UP), "n1", keeper), "n3", keeper);
            NodeLag lag = lagOfN2(copies.in(told(cluster, "n2", Map.of("store", store))));
            assertThat(lag.keys()).isOne();
            assertThat(lag.percent()).isEqualTo(90);
        }
    }
}
