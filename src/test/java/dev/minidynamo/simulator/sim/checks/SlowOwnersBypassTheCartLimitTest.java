package dev.minidynamo.simulator.sim.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.core.coordinator.Mode;
import dev.minidynamo.core.coordinator.ReadOutcome;
import dev.minidynamo.core.coordinator.WriteOutcome;
import dev.minidynamo.model.Key;
import dev.minidynamo.simulator.sim.ClusterObserver;
import dev.minidynamo.simulator.sim.Shape;
import dev.minidynamo.simulator.sim.SimCluster;

import org.junit.jupiter.api.Test;

import java.util.List;

/** If the owners' refusals take more than 400 ms, hints carry every write into a full cart. */
class SlowOwnersBypassTheCartLimitTest {

    @Test
    void aFullCartStopsGrowing() {
        SimScript script = new SimScript(5, 3, 2, 2, Shape.Comparison.ALWAYS);
        script.cluster.observe(new ClusterObserver() {});
        Key cart = Key.utf8(Shape.SIBLINGS + "ann");
        List<Integer> order = Shape.order(SimCluster.ring(script.cluster.shape.config()), cart);
        int coordinator = order.get(3);
        for (int owner : order.subList(0, 3)) {
            script.cluster.network.links().slow(owner, coordinator, 210);
            script.cluster.network.links().slow(coordinator, owner, 210);
        }
        int written = 0;
        for (int i = 0; i < 500; i++) {
            written +=
                    script.write(coordinator, cart, "t" + i, null) instanceof WriteOutcome.Written
                            ? 1
                            : 0;
        }
        script.run(5_000);
        var read = (ReadOutcome.Several) script.get(order.getFirst(), cart, 2, Mode.SLOPPY);
        assertThat(read.alive().size())
                .as("values, %d of 500 acknowledged", written)
                .isLessThan(400);
    }
}
