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

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** P7. One node is restored from an old backup. Nothing else fails. */
@Execution(ExecutionMode.CONCURRENT)
class OldBackupWithWOneTest {

    @ParameterizedTest(name = "r={0}, w={1}")
    @CsvSource({"2, 2", "3, 1", "1, 1"})
    void aDeletedValueStaysDeleted(int r, int w) {
        SimScript script = new SimScript(3, 3, r, w, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(1_000);
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, 0, 0, 30_000, 0));
        assertThat(script.delete(1, key, 3)).isInstanceOf(WriteOutcome.Written.class);
        script.run(60_000);

        assertThat(script.get(1, key, 3, QuorumMode.STRICT).getClass())
                .isEqualTo(ReadOutcome.NotFound.class);
    }
}
