package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import java.util.List;
import java.util.Set;

class NodeHealthIndicatorsTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static Health quorum(Set<NodeId> mismatchedPeers) {
        return quorum(mismatchedPeers, false);
    }

    private static Health quorum(Set<NodeId> mismatchedPeers, boolean runsTwice) {
        ClusterConfig cluster =
                new ClusterConfig(
                        "test",
                        List.of(
                                new ClusterConfig.Member(N1, "h:1", "", null),
                                new ClusterConfig.Member(N2, "h:2", "", null),
                                new ClusterConfig.Member(new NodeId("left"), "h:3", "", null)),
                        8,
                        2,
                        1,
                        2);
        FailureDetectorStatus.Peer up =
                new FailureDetectorStatus.Peer(
                        N2, Liveness.UP, 0, 0, 0, 1, 0, true, false, 0, "", runsTwice);
        return NodeHealthIndicators.quorum(
                cluster, N1, new FailureDetectorStatus(0, 0, List.of(up)), mismatchedPeers);
    }

    @Test
    void onlyTheNodesOfTheRingCountWhateverTheFileNames() {
        assertThat(quorum(Set.of()).getDetails()).containsEntry("nodes", 2);
    }

    @Test
    void aPeerThatRunsTwiceIsNamed() {
        Health health = quorum(Set.of(), true);
        assertThat(health.getStatus()).isEqualTo(Status.DOWN);
        assertThat(health.getDetails()).containsEntry("runTwice", List.of("n2"));
    }

    @Test
    void aPeerWithAnotherRingIsNoHelpToAQuorum() {
        assertThat(quorum(Set.of()).getStatus()).isEqualTo(Status.UP);

        Health health = quorum(Set.of(N2));

        assertThat(health.getStatus()).isEqualTo(Status.DOWN);
        assertThat(health.getDetails())
                .containsEntry("up", List.of("n1"))
                .containsEntry("otherRing", List.of("n2"));
    }
}
