package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;

import org.junit.jupiter.api.Test;

import java.util.Map;

class SetAsideOnThePageTest {

    /** Only n2 reports the field {@code setAside}. */
    @Test
    void thePageSaysHowManyValuesANodeHasSetAsideAndHowToReadThem() {
        Map<String, Object> store =
                Map.of(
                        "log", Map.of(),
                        "snapshot", Map.of(),
                        "setAside", Map.of("values", 20, "folder", "/my data/n2/set-aside"));
        ClusterSnapshot snapshot =
                SampleSnapshots.told(
                        SampleSnapshots.snapshot(
                                NodeCondition.UP, NodeCondition.UP, NodeCondition.UP),
                        "n2",
                        Map.of("store", store));

        assertThat(new ClusterHealthFacts(snapshot).sentence())
                .containsOnlyOnce("set aside")
                .contains("20 values set aside on n2");
        assertThat(HintsAndDiskColumn.all(snapshot))
                .flatMap(column -> column.disk().problems())
                .singleElement()
                .asString()
                .startsWith("20 old values are set aside")
                .endsWith("export --partial --data-dir=\"/my data/n2/set-aside\"");
    }
}
