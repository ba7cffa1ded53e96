package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A node says truly why it refuses a strict write, and for which node it waits. */
class ReasonsTest {
    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    private String whyRefused() {
        WriteOutcome outcome = script.put(0, SimClusterSpec.key(0), 2, QuorumMode.STRICT);
        return ((WriteOutcome.Rejected) outcome).why();
    }

    @Test
    void replicasAreFirstSilentAndThenOutOfReach() {
        script.cut(0, 1);
        script.cut(0, 2);
        assertThat(whyRefused()).isEqualTo("too few of the key's replicas answered in time");

        script.run(3_000);
        assertThat(whyRefused()).isEqualTo("too few of the key's replicas can be reached");
    }

    @Test
    void aNodeWithoutDataMayNotAnswerAndNamesTheNodeThatItNeeds() {
        script.node(1).endFor(SimNode.End.KILL, 100);
        script.node(1).disk().lose();
        script.node(2).endFor(SimNode.End.KILL, 10_000);
        script.run(5_000);

        assertThat(whyRefused()).isEqualTo("too few of the key's replicas may answer yet");
        assertThat(waitsFor(1)).containsExactly(SimClusterSpec.id(2));
        assertThat(waitsFor(0)).isEmpty();

        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2), 20_000)).isTrue();
        assertThat(waitsFor(1)).isEmpty();
    }

    private List<NodeId> waitsFor(int node) {
        return script.node(node).node().antiEntropy().status().waitsFor();
    }
}
