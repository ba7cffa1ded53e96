package dev.minidynamo.dashboard.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.QuorumSetting;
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
                        new QuorumSetting(1, 1, "sloppy"),
                        "key");
        cluster.cutOff("n3");

        probe.takeTurn("n1", 2, "n3");
        assertThat(probe.row())
                .isEqualTo(new Row(1, 1, "sloppy", 1, 0, 1, 0, 1, 0L, 1000L, 0L, 1000L));

        probe.resetCounts();
        assertThat(probe.row())
                .isEqualTo(new Row(1, 1, "sloppy", 0, 0, 0, 0, 0, null, null, null, null));

        probe.takeTurn("n1", 2, "n2");
        assertThat(probe.row())
                .isEqualTo(new Row(1, 1, "sloppy", 1, 0, 1, 0, 0, 0L, 1000L, 0L, 1000L));
    }

    @Test
    void aReadIsOldIfItMissesAValueThatAnEarlierReadHasReturned() {
        ModelCluster cluster =
                new ModelCluster(ModelCluster.Bug.NONE, ModelCluster.config(3, 3, 2));
        QuorumProbe probe =
                new QuorumProbe(
                        new ScenarioOperations(cluster, null),
                        new QuorumSetting(1, 3, "sloppy"),
                        "key");
        cluster.write("n1", "key", "0");
        cluster.cutOff("n3");
        cluster.write("n1", "key", "1"); // like a write of the probe that has failed halfway

        probe.takeTurn("n1", 2, "n3");
        probe.takeTurn("n1", 2, "n2");
        assertThat(probe.row().oldReads()).isZero();

        probe.takeTurn("n1", 2, "n3");
        assertThat(probe.row().oldReads()).isOne();
    }
}
