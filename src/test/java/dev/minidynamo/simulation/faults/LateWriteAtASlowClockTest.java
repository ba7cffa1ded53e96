package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A write of a cart waits at the paused n1, whose clock is behind, until long after its deadline.
 */
class LateWriteAtASlowClockTest {

    private static final Key CART = Key.utf8(SimClusterSpec.SIBLINGS + "ann");

    @ParameterizedTest
    @ValueSource(longs = {0, 60_000})
    void itAddsNoValue(long behindMillis) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        script.node(0).clock.jump(-behindMillis);
        script.run(5_000);
        long deadline = script.node(0).node().coordinator().versionMillis() + 2_500;
        OperationOptions options =
                new OperationOptions(2, QuorumMode.SLOPPY, 1_000).withDeadline(deadline);
        ValueToWrite abandoned = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);

        script.node(0).pause(30_000);
        script.call(0, node -> node.put(CART, abandoned, options, _ -> {}));
        script.run(8_000);
        script.write(1, CART, "later", null);
        script.node(0).resume();
        script.run(5_000);

        assertThat(script.get(2, CART, 3, QuorumMode.SLOPPY).values()).hasSize(1);
    }
}
