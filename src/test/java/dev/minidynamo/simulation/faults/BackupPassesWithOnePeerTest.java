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

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/**
 * P5, P13. n1 starts from a snapshot, and reaches only n3, which was cut off and has seen nothing
 * newer of it. n1 must wait for the silent n2.
 */
@Execution(ExecutionMode.CONCURRENT)
class BackupPassesWithOnePeerTest {

    @Test
    void anOldBackupDoesNotCount() {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        script.run(1_000);
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, 0, 0, 5_000, 0));
        script.run(100);
        List.of(0, 1).forEach(other -> script.cut(2, other));
        assertThat(script.put(0, key, 2, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(4_500);
        script.cut(0, 1);
        script.run(500); // n1 is down now
        script.join(0, 2);
        script.run(6_000);

        assertThat(script.get(0, key, 2, QuorumMode.STRICT).getClass())
                .isNotEqualTo(ReadOutcome.NotFound.class);
    }
}
