package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/**
 * P14. In a split, a coordinator sends as many hints as fill a cart. They are delivered and merged,
 * so they must not count in the next split.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class StaleCountOfHintedValuesTest {

    @Test
    void aCartWithOneValueTakesAWrite() {
        SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        List<Integer> order =
                SimClusterSpec.order(SimCluster.ring(script.cluster.spec.config()), cart);
        int coordinator = order.get(3);
        order.subList(0, 3).forEach(owner -> script.cut(owner, coordinator));
        script.run(4_000);
        for (int i = 0; i < 100; i++) {
            assertThat(script.write(coordinator, cart, "t" + i, null))
                    .isInstanceOf(WriteOutcome.Written.class);
        }
        script.cluster.network.links().heal();
        script.run(10_000);
        int first = order.getFirst();
        Siblings held =
                ((ReadOutcome.Several) script.get(first, cart, 3, QuorumMode.SLOPPY)).held();
        assertThat(script.write(first, cart, "merged", held.context()))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(60_000);

        order.subList(0, 3).forEach(owner -> script.cut(owner, coordinator));
        script.run(4_000);
        assertThat(script.write(coordinator, cart, "tea", null).getClass())
                .isEqualTo(WriteOutcome.Written.class);
    }
}
