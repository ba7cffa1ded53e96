package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

@DisplayName("Nodes are away for longer than the grace")
class LongAbsenceTest {

    @ParameterizedTest(name = "the fallback is back {0} ms after the owner")
    @ValueSource(ints = {-2_000, 0, 10_000})
    @DisplayName("P1: what one owner and a fallback took outlives the absence of both")
    void aWriteOnAnOwnerAndAFallbackSurvivesALongOutageOfBoth(int later) {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        List<Integer> holders = List.of(order.get(0), order.get(3));
        List<Integer> others = order.subList(1, 3);
        holders.forEach(holder -> others.forEach(other -> script.cut(holder, other)));
        script.run(3_000);
        assertThat(script.put(holders.getFirst(), key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        long away = SimNodeOptions.GRACE_MILLIS + 3_000;
        script.node(holders.getFirst()).endFor(SimNode.End.KILL, away);
        script.node(holders.getLast()).endFor(SimNode.End.KILL, away + later);
        holders.forEach(holder -> others.forEach(other -> script.join(holder, other)));
        assertThat(
                        script.runUntil(
                                () ->
                                        order.stream().allMatch(i -> script.node(i).node() != null)
                                                && script.isSettled(0, 1, 2, 3),
                                60_000))
                .isTrue();
        for (int at : order) {
            assertThat(script.get(at, key, 2, QuorumMode.STRICT))
                    .isInstanceOf(ReadOutcome.Value.class);
        }
    }
}
