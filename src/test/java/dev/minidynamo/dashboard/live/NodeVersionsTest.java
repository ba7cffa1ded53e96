package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** What the page says about the versions of the nodes. */
class NodeVersionsTest {

    /** n1 is upgraded, n2 is not, and n3 reports no version. */
    private static Map<String, String> page(NodeCondition n2) {
        ClusterSnapshot all = SampleSnapshots.snapshot(NodeCondition.UP, n2, NodeCondition.UP);
        all = SampleSnapshots.told(all, "n1", Map.of("version", "1.1.0", "commit", "0a1b2c3d"));
        return LivePageTexts.of(
                ClusterView.of(
                        SampleSnapshots.told(all, "n2", Map.of("version", "1.0.0")), Map.of()));
    }

    @Test
    void differentVersionsAreNamedInTheFactsAndBelowEachNode() {
        Map<String, String> page = page(NodeCondition.UP);

        assertThat(page)
                .containsEntry("n1.version", "1.1.0+0a1b2c3d")
                .containsEntry("n2.detail", "runs 1.0.0")
                .containsEntry("n3.version", "unknown");
        assertThat(page.get("health.sentence"))
                .contains("versions differ: 1.1.0+0a1b2c3d on n1; 1.0.0 on n2");
    }

    @Test
    void theLastVersionOfADeadNodeIsNoDifference() {
        Map<String, String> page = page(NodeCondition.DOWN);

        assertThat(page).containsEntry("n2.version", "1.0.0").containsEntry("n1.detail", "");
        assertThat(page.get("health.sentence")).doesNotContain("versions");
    }
}
