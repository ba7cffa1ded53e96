package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1. Five healthy nodes. One of them is started with a wrong nodes.json, which lists only itself,
 * and ten seconds later with the right one again.
 */
class OneWrongFileEvictsTheClusterTest {

    @Test
    void oneNodeCannotRemoveFourThatAnswer() {
        SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.observe(new SimClusterListener() {});
        List<Key> keys = IntStream.range(0, 100).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key ->
                assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                        .isInstanceOf(WriteOutcome.Written.class));

        script.restartAlone(List.of(3), 1, 1, 1);
        script.run(10_000);
        List<Integer> all = List.of(0, 1, 2, 3, 4);
        script.restart(all, all, 3, 2, 2);
        script.run(60_000);

        long missing =
                keys.stream()
                        .map(key -> script.get(3, key, 1, QuorumMode.STRICT))
                        .filter(read -> read instanceof ReadOutcome.NotFound)
                        .count();
        assertThat(missing)
                .as("keys with 404; n1 has the ring %s", script.node(0).node().ring().nodes())
                .isZero();
    }
}
