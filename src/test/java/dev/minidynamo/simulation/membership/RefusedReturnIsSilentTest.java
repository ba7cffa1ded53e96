package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.IntStream;

/** nodes.json goes from five nodes to three and back, and the folders of n4 and n5 are kept. */
@Tag("slow")
class RefusedReturnIsSilentTest {

    @ParameterizedTest(name = "a tombstone is removed meanwhile: {0}")
    @ValueSource(booleans = {false, true})
    void theNodesJoinOrSomeNodeSaysWhyNot(boolean removal) {
        SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        IntStream.range(0, 20)
                .forEach(i -> script.put(0, SimClusterSpec.key(i), 3, QuorumMode.STRICT));
        script.cluster.restartWith(new PlanStep.NewRing(0, 0b111, 0));
        script.run(10_000);
        if (removal) {
            script.delete(0, SimClusterSpec.key(0), 3);
        }
        script.run(2 * SimNodeOptions.GRACE_MILLIS);

        script.cluster.restartWith(new PlanStep.NewRing(0, 0b11111, 0));
        script.run(120_000);

        if (removal) {
            for (int node : new int[] {0, 3, 4}) {
                NodeStatus status = script.node(node).node().status();
                assertThat(status.problems())
                        .extracting(NodeProblem::text)
                        .anyMatch(text -> text.contains("move its data folder away"));
                assertThat(status.events())
                        .extracting(NodeEvent::text)
                        .filteredOn(text -> text.contains("move its data folder away"))
                        .hasSize(1);
            }
            for (int node : new int[] {3, 4}) {
                script.node(node).endFor(SimNode.End.KILL, 200);
                script.node(node).disk().lose();
            }
            script.run(20_000);
        }
        assertThat(script.node(0).node().ring().nodes()).hasSize(5);
        assertThat(script.cluster.nodes)
                .allMatch(node -> node.node().status().problems().isEmpty());
    }
}
