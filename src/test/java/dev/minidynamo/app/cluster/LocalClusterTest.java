package dev.minidynamo.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

/** The address of a node that the dashboard adds, after n2 and n5 of five nodes have left. */
class LocalClusterTest {

    private static final ClusterConfig FILE = cluster(1, 2, 3, 4, 5);
    private static final ClusterConfig MEMBERS = cluster(1, 3, 4);

    private static ClusterConfig cluster(int... numbers) {
        return new ClusterConfig(
                "demo",
                IntStream.of(numbers)
                        .mapToObj(i ->
                                new ClusterConfig.Member(
                                        new NodeId("n" + i), "127.0.0.1:" + (21_300 + i), "", null))
                        .toList(),
                1,
                1,
                1,
                1);
    }

    @Test
    void aListedNameGetsItsListedAddress() {
        assertThat(LocalCluster.addressFor(new NodeId("n2"), MEMBERS, FILE))
                .hasToString("127.0.0.1:21302");
    }

    @Test
    void anotherNameGetsAPortThatNeitherTheRingNorTheFileHas() {
        NodeId name = new NodeId("extra");
        assertThat(LocalCluster.addressFor(name, MEMBERS, FILE).port()).isGreaterThan(21_305);
        assertThat(LocalCluster.addressFor(name, cluster(1, 7), FILE).port()).isGreaterThan(21_307);
    }
}
