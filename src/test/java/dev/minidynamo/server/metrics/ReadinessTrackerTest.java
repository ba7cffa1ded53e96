package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** When a node of three that has just started is ready. */
class ReadinessTrackerTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all may answer,                         true,  UP,      true,  UP,      true,  true",
        "this node has yet to catch up,          false, UP,      true,  UP,      true,  false",
        "no other node may answer,               true,  UP,      false, UP,      false, false",
        "one other node is enough,               true,  UP,      false, UP,      true,  true",
        "the other nodes have not answered yet,  true,  SUSPECT, false, SUSPECT, false, false",
        "the first node of a cluster is alone,   false, DOWN,    false, DOWN,    false, true",
        "it may wait in vain for a dead node,    false, UP,      true,  DOWN,    false, true"
    })
    void aNodeIsReadyOnceStrictReadsArePossible(
            String why,
            boolean synchronised,
            Liveness n2,
            boolean n2MayAnswer,
            Liveness n3,
            boolean n3MayAnswer,
            boolean ready) {
        List<FailureDetectorStatus.Peer> peers =
                List.of(peer("n2", n2, n2MayAnswer), peer("n3", n3, n3MayAnswer));
        assertThat(ReadinessTracker.hasCaughtUp(sample(synchronised, peers, Set.of()), 2))
                .as(why)
                .isEqualTo(ready);
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, false"})
    void aNodeWithAnotherRingDoesNotCount(int r, boolean ready) {
        List<FailureDetectorStatus.Peer> peers =
                List.of(peer("n2", Liveness.UP, true), peer("n3", Liveness.UP, true));
        NodeStatusSample sample = sample(true, peers, Set.of(new NodeId("n3")));
        assertThat(ReadinessTracker.hasCaughtUp(sample, r)).isEqualTo(ready);
    }

    private static FailureDetectorStatus.Peer peer(String id, Liveness liveness, boolean answers) {
        return new FailureDetectorStatus.Peer(
                new NodeId(id), liveness, 0, 0, 0, 1, 0, answers, false, 0, "", false);
    }

    private static NodeStatusSample sample(
            boolean synchronised,
            List<FailureDetectorStatus.Peer> peers,
            Set<NodeId> mismatchedPeers) {
        NodeStatus status =
                new NodeStatus(
                        new NodeId("n1"),
                        "test",
                        0,
                        "",
                        0,
                        synchronised,
                        null,
                        null,
                        null,
                        null,
                        null,
                        new FailureDetectorStatus(0, 0, peers),
                        "",
                        "",
                        List.of(),
                        List.of());
        return new NodeStatusSample(status, Map.of(), mismatchedPeers, true);
    }
}
