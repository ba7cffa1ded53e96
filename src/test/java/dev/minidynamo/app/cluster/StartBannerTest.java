package dev.minidynamo.app.cluster;

import static dev.minidynamo.app.cluster.ClusterModel.CLONE;
import static dev.minidynamo.app.cluster.ClusterModel.SHIPPED;
import static dev.minidynamo.app.cluster.ClusterModel.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class StartBannerTest {

    private static final ClusterConfig RENAMED =
            SHIPPED.withNodes(List.of(member("c", 9003), member("n1", 9001), member("n2", 9002)));

    private static List<String> advice(ClusterModel model, boolean hasOtherPorts) {
        StartPlan plan = model.plan(null);
        return StartBanner.advice(model.facts(null), plan, plan.cluster(), hasOtherPorts);
    }

    @Test
    void aMemberThatTheFileCouldNotRemoveIsListedWithoutAnAddress() {
        StartPlan plan = CLONE.withFile(RENAMED).start(null).withFile(SHIPPED).plan(null);
        ClusterConfig withPlaceholder = Membership.of(RENAMED).updatedBy(SHIPPED).config();

        for (ClusterConfig kept : List.of(RENAMED, withPlaceholder)) {
            assertThat(StartBanner.members(plan, kept, address -> address))
                    .containsExactly(
                            "Cluster \"demo\" is up: 2 of 3 nodes, N=3, R=2, W=2.",
                            "  c  not started",
                            "  n1  127.0.0.1:9001",
                            "  n2  127.0.0.1:9002");
            assertThat(StartBanner.firstAddress(plan, kept)).isEqualTo("127.0.0.1:9001");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 5, 7})
    void fiveNodesAreAdvisedOnlyToAClusterThatGrowsToThem(int size) {
        ClusterModel model = CLONE.start(size);

        boolean isAdvised = advice(model, false).toString().contains("--nodes=5");

        assertThat(isAdvised).isEqualTo(size < 5);
        if (isAdvised) {
            assertThat(model.start(5).ring().staying()).hasSize(5);
        }
    }

    @Test
    void theFileIsAdvisedOnlyIfItDescribesTheCluster() {
        assertThat(advice(CLONE, false)).contains("To configure more, edit nodes.json.");
        assertThat(advice(CLONE.withFile(null), false).getLast()).endsWith("init creates it.");
        assertThat(advice(CLONE, true)).noneMatch(line -> line.contains("nodes.json"));
        assertThat(advice(CLONE.start(5), false)).isEmpty();
    }
}
