package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/**
 * P5. The first owner acknowledges a strict write, loses it, and catches up before the slow disk of
 * the second owner has it. The third owner never gets it. So only one owner holds the write.
 */
class DiskLostDuringAWriteTest {

    private static final Key KEY = SimClusterSpec.key(0);

    private final SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.NEVER);
    private final List<Integer> order = script.order(0);

    @ParameterizedTest(name = "{0}, coordinated from place {1} of the preference list")
    @CsvSource({"WIPE, 1", "WIPE, 3", "OLD_BACKUP, 1", "OLD_BACKUP, 3", "MANUAL_BACKUP, 1"})
    void anAcknowledgementThatWasLostDoesNotCount(FaultKind loss, int place) {
        int coordinator = order.get(place);
        script.cluster.setListener(new SimClusterListener() {});
        script.run(1_000);
        script.put(coordinator, KEY, 3, QuorumMode.STRICT);
        script.cut(coordinator, order.get(2));
        script.node(order.get(1)).disk().setSyncMillis(2_000);
        // A backup is taken at once and restored later. A wipe takes effect at once.
        PlanStep.Fault fault = new PlanStep.Fault(0, loss, order.get(0), 0, 200, 0);
        script.cluster.after(
                loss == FaultKind.WIPE ? 200 : 0,
                () -> new FaultInjector(script.cluster).inject(fault));

        List<WriteOutcome> outcomes = new ArrayList<>();
        ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
        OperationOptions options = new OperationOptions(2, QuorumMode.STRICT, 5_000);
        script.call(coordinator, node -> node.put(KEY, value, options, outcomes::add));
        script.runUntil(() -> !outcomes.isEmpty(), 6_000);

        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        WriteOutcome.Indeterminate.class,
                        outcome -> assertThat(outcome.acks()).isEqualTo(1));
    }
}
