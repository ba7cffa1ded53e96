package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1. Six nodes are stopped, and three of them start with a file that lists only them. This is what
 * the command for a whole cluster does after {@code --nodes=6} and an edit of the default file.
 */
class SmallerFileAfterAStopTest {

    @Test
    void noAcknowledgedKeyIsReportedAsMissing() {
        SimScript script = new SimScript(6, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        List<Key> keys = IntStream.range(0, 200).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key ->
                assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                        .isInstanceOf(WriteOutcome.Written.class));

        script.cluster.restartWith(new PlanStep.NewRing(0, 0b111, 0));
        script.run(30_000);

        assertThat(keys)
                .filteredOn(key ->
                        script.get(0, key, 2, QuorumMode.STRICT) instanceof ReadOutcome.NotFound)
                .isEmpty();
        assertThat(script.node(0).node().status().problems())
                .extracting(NodeProblem::text)
                .anyMatch(text -> text.contains("would remove [n4, n5, n6] with data"));

        script.cluster.restartWith(new PlanStep.NewRing(0, 0b111111, 0));
        script.run(10_000);
        assertThat(keys)
                .allMatch(key ->
                        script.get(0, key, 3, QuorumMode.STRICT) instanceof ReadOutcome.Value);
        assertThat(script.node(0).node().status().problems()).isEmpty();
    }
}
