package dev.minidynamo.dashboard.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.QuorumTable.Row;

import org.junit.jupiter.api.Test;

class QuorumProbeTest {

    @Test
    void aRowHasOnlyTheRequestsOfTheCurrentState() {
        ModelCluster cluster =
                new ModelCluster(ModelCluster.Bug.NONE, ModelCluster.config(3, 3, 2));
        QuorumProbe probe =
                new QuorumProbe(
                        new ScenarioOperations(cluster, null),
                        new QuorumProbe.Setting(1, 1, "sloppy"),
                        "key");
        cluster.cutOff("n3");

        probe.takeTurn("n1", 2, "n3");
        assertThat(probe.row()).isEqualTo(new Row(1, 1, "sloppy", 1, 0, 1, 0, 1, 0L, 1000L));

        probe.resetCounts();
        probe.takeTurn("n1", 2, "n2");
        assertThat(probe.row()).isEqualTo(new Row(1, 1, "sloppy", 1, 0, 1, 0, 0, 0L, 1000L));
    }
}
