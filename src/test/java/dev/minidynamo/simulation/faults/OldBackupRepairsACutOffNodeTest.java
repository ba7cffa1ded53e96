package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P7. All nodes are stopped, and n1 is restored from an old backup. n2 starts some seconds before
 * the others, and must not fetch the deleted value from n1.
 */
@Execution(ExecutionMode.CONCURRENT)
class OldBackupRepairsACutOffNodeTest {

    @ParameterizedTest(name = "n2 starts {0} ms earlier")
    @ValueSource(ints = {1_000, 5_000})
    void aDeletedValueStaysDeleted(int earlierMillis) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(1_000);
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, 0, 0, 30_000, 0));
        assertThat(script.delete(1, key, 3)).isInstanceOf(WriteOutcome.Written.class);
        script.run(29_500);
        assertThat(script.cluster.nodes).allMatch(node -> node.node().store().isEmpty());

        script.node(1).endFor(SimNode.End.KILL, 1_000);
        List.of(0, 2).forEach(i -> script.node(i).endFor(SimNode.End.KILL, 1_000 + earlierMillis));
        script.run(40_000);

        assertThat(script.get(1, key, 3, QuorumMode.STRICT).getClass())
                .isEqualTo(ReadOutcome.NotFound.class);
    }
}
