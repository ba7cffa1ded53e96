package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * P1. An owner and a fallback acknowledge a write with W=2 during a split, and are then down for
 * longer than the grace. No disk is lost, nobody is removed, nothing is deleted. While the owner
 * catches up, it refuses reads. If the fallback took that for "nobody holds it", it would drop its
 * hint. Then the owner would find that nobody else holds the value, and delete it.
 */
@Tag("slow")
class OwnerAndFallbackAwayTest {

    private final SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    @ParameterizedTest(name = "the owner returns {0} ms later, and has missed {1} writes")
    @CsvSource({"15000, 1500", "0, 1500"})
    void aWriteOnTwoDisksSurvives(long laterMillis, int missed) {
        script.cluster.setListener(new SimClusterListener() {});
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        int owner = order.get(0);
        int fallback = order.get(3);
        List<Integer> others = order.subList(1, 3);
        others.forEach(o -> List.of(owner, fallback).forEach(i -> script.cut(o, i)));
        script.run(4_000);
        assertThat(script.put(owner, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        script.node(fallback).endFor(SimNode.End.KILL, 40_000);
        script.node(owner).endFor(SimNode.End.KILL, 40_000 + laterMillis);
        script.cluster.network.links().heal();
        script.run(3_000);
        for (int i = 1, written = 0; written < missed; i++) {
            if (script.order(i)
                    .subList(0, 3)
                    .containsAll(List.of(owner, others.get(0), others.get(1)))) {
                script.put(others.getFirst(), SimClusterSpec.key(i), 2, QuorumMode.SLOPPY);
                written++;
            }
        }
        for (int other : others) { // so that catching up takes a while, as with much data
            script.cluster.network.links().slow(other, owner, 150);
            script.cluster.network.links().slow(owner, other, 150);
        }
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 600_000)).isTrue();
        script.run(5_000);
        assertThat(script.get(others.getFirst(), key, 3, QuorumMode.SLOPPY).getClass())
                .isEqualTo(ReadOutcome.Value.class);
    }
}
