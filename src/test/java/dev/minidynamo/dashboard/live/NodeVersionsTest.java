package dev.minidynamo.dashboard.live;

import static dev.minidynamo.dashboard.live.ClusterViewTest.figure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.live.NodeFigures.Figure;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** What the page says about the versions of the nodes. */
class NodeVersionsTest {

    /** n1 is upgraded, n2 is not, and n3 reports no version. */
    private static ClusterView page(NodeCondition n2) {
        ClusterSnapshot all = SampleSnapshots.snapshot(NodeCondition.UP, n2, NodeCondition.UP);
        all = SampleSnapshots.told(all, "n1", Map.of("version", "1.1.0", "commit", "0a1b2c3d"));
        return ClusterView.of(
                SampleSnapshots.told(all, "n2", Map.of("version", "1.0.0")), Map.of());
    }

    @Test
    void differentVersionsAreNamedInTheFactsAndBelowEachNode() {
        ClusterView page = page(NodeCondition.UP);

        assertThat(page)
                .returns("1.1.0+0a1b2c3d", figure("n1", Figure.VERSION))
                .returns("runs 1.0.0", view -> view.head("n2").detail())
                .returns("unknown", figure("n3", Figure.VERSION));
        assertThat(page.health().sentence())
                .contains("versions differ: 1.1.0+0a1b2c3d on n1; 1.0.0 on n2");
    }

    @Test
    void theLastVersionOfADeadNodeIsNoDifference() {
        ClusterView page = page(NodeCondition.DOWN);

        assertThat(page)
                .returns("1.0.0", figure("n2", Figure.VERSION))
                .returns("", view -> view.head("n1").detail());
        assertThat(page.health().sentence()).doesNotContain("versions");
    }
}
