package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P5. Empty nodes without a saved ring take any nodes.json for a new cluster. So they must save the
 * first ring as soon as one member can acknowledge strict writes.
 */
class FirstRingTest {

    @ParameterizedTest(name = "node {0} is silent")
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aSilentMemberDoesNotDelayTheFirstRing(int silent) {
        SimScript script = SimScript.notStarted(5, 3, 2, 2);
        script.cluster.nodes.forEach(SimNode::boot);
        List<SimNode> others =
                script.cluster.nodes.stream().filter(node -> node.index != silent).toList();
        assertThat(script.runUntil(() -> others.stream().anyMatch(this::answers), 10_000)).isTrue();
        assertThat(others).noneMatch(this::hasSavedRing);

        others.forEach(other -> script.cut(other.index, silent));
        assertThat(script.runUntil(() -> others.stream().allMatch(this::hasSavedRing), 600))
                .isTrue();
    }

    private boolean answers(SimNode node) {
        return node.node() != null && node.node().catchUp().mayAnswer() == ReadEligibility.YES;
    }

    private boolean hasSavedRing(SimNode node) {
        return node.node().ring().members().epoch() >= 0;
    }
}
