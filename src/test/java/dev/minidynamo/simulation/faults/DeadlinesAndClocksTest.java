package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** P2: deadlines of carts, and deadlines at nodes whose clocks are or were wrong. */
class DeadlinesAndClocksTest {

    private static final Key KEY = SimClusterSpec.key(0);
    private static final Key CART = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
    private static final long HOUR = 3_600_000;

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    @BeforeEach
    void checkNothingElse() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private long timeAt(int node) {
        return script.node(node).node().coordinator().versionMillis();
    }

    private WriteOutcome put(int node, Key key, long deadline) {
        WriteOutcome[] outcome = {null};
        ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
        OperationOptions options =
                new OperationOptions(2, QuorumMode.SLOPPY, 1_000).withDeadline(deadline);
        script.call(node, at -> at.put(key, value, options, o -> outcome[0] = o));
        script.runUntil(() -> outcome[0] != null, 3_000);
        return outcome[0];
    }

    private void leaveVersionsAnHourAhead() {
        script.cluster.nodes.forEach(node -> node.clock.jump(HOUR));
        script.run(15_000);
        assertThat(script.put(0, KEY, 3, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        script.cluster.nodes.forEach(node -> node.clock.jump(-HOUR));
        script.run(15_000);
    }

    @Test
    void aLateWriteOfACartIsRejected() {
        assertThat(script.node(0).node().ring().keepsSiblings(CART)).isTrue();
        assertThat(put(0, CART, timeAt(0) - 1)).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    void writesAreInTimeWhileVersionsAreAheadOfTheClocks() {
        leaveVersionsAnHourAhead();
        assertThat(put(1, KEY, timeAt(1) + 2_500)).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void theVersionDecidesAndNotTheClock() {
        leaveVersionsAnHourAhead();
        assertThat(put(1, KEY, script.node(1).clock.wallMillis() + 2_500))
                .isInstanceOf(WriteOutcome.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, -5_000, 400, 5_000, HOUR})
    void aNodeWithAWrongClockTellsTheTimeOfTheOthers(long offset) {
        script.node(0).clock.jump(offset);
        script.run(15_000);
        assertThat(timeAt(0) - timeAt(1)).isBetween(-500L, 500L);
        assertThat(put(1, KEY, timeAt(0) + 2_500)).isInstanceOf(WriteOutcome.Written.class);
    }
}
