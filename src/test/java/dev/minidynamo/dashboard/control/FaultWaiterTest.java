package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.NodeProcessControl.Action;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class FaultWaiterTest {

    @ParameterizedTest
    @CsvSource({
        "KILL, DOWN, SUSPECT, UP, n1 does not consider n3 down.",
        "KILL, DOWN, DOWN, UP, ''",
        "RESTART, DOWN, DOWN, UP, n3 does not answer.",
        "RESTART, UP, DOWN, UP, n3 and n1 do not see each other as up.",
        "RESUME, UP, UP, SUSPECT, n3 and n1 do not see each other as up.",
        "RESUME, UP, UP, UP, ''"
    })
    void anActionIsNoticedWhenEveryNodeHasNoticedIt(
            Action action, NodeCondition n3, String n3AtN1, String n1AtN3, String missing) {
        ClusterSnapshot cluster = SampleSnapshots.snapshot(NodeCondition.UP, NodeCondition.UP, n3);
        cluster = withOpinion(cluster, "n1", "n3", n3AtN1);
        cluster = withOpinion(cluster, "n2", "n3", n3.name());
        cluster = withOpinion(cluster, "n3", "n1", n1AtN3);

        assertThat(String.join(" ", FaultWaiter.missingAfter(action, "n3", cluster)))
                .isEqualTo(missing);
    }

    private static ClusterSnapshot withOpinion(
            ClusterSnapshot cluster, String node, String peer, String liveness) {
        Map<String, ?> peers = Map.of("peers", List.of(Map.of("id", peer, "liveness", liveness)));
        return SampleSnapshots.told(cluster, node, Map.of("node", node, "peers", peers));
    }
}
