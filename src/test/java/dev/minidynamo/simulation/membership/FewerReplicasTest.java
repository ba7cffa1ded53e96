package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("nodes.json changes from n=3 to n=2")
class FewerReplicasTest {

    private static final int KEYS = 4;
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    @Test
    @DisplayName(
            "Strict requests do not wait until the former owners have handed over their copies")
    void strictRequestsSucceedBeforeTheHandOverHasEnded() {
        for (int key = 0; key < KEYS; key++) {
            script.put(0, SimClusterSpec.key(key), 3, QuorumMode.STRICT);
        }
        script.restart(List.of(0, 1), ALL, 2, 2, 2);
        script.run(8_000);
        script.restart(List.of(2), ALL, 2, 2, 2);
        assertThat(script.runUntil(this::allHaveTheNewRing, 30_000)).isTrue();

        assertThat(script.get(0, SimClusterSpec.key(0), 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.Value.class);
        assertThat(script.put(1, SimClusterSpec.key(1), 2, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(copiesToHandOver()).isPositive();
        assertThat(script.runUntil(() -> copiesToHandOver() == 0, 30_000)).isTrue();
    }

    private boolean allHaveTheNewRing() {
        return script.cluster.nodes.stream()
                .map(SimNode::node)
                .allMatch(node -> node != null && node.ring().members().config().n() == 2);
    }

    private long copiesToHandOver() {
        return script.cluster.nodes.stream()
                .map(SimNode::node)
                .map(Node::antiEntropy)
                .mapToLong(antiEntropy -> antiEntropy.status().strays())
                .sum();
    }
}
