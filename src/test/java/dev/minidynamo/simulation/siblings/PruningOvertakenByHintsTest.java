package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * P14. Two fallbacks have acknowledged "milk" during a split. After the heal, the first owner asks
 * all nodes at once whether it may prune. The owners answer before the hints arrive, the fallbacks
 * after they have delivered them. So "milk" is in no answer of this round, and a new floor would
 * remove it.
 */
class PruningOvertakenByHintsTest {

    private final SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
    private final Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");

    @Test
    void anAcknowledgedValueSurvivesPruning() {
        List<Integer> order =
                SimClusterSpec.order(SimCluster.ring(script.cluster.spec.config()), cart);
        List<Integer> owners = order.subList(0, 3);
        List<Integer> fallbacks = order.subList(3, 5);
        int first = owners.getFirst();
        List<Long> passes = new ArrayList<>();
        script.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void asked(SimNode from, SimNode to, Request request) {
                        if (from.index == first
                                && fallbacks.contains(to.index)
                                && request instanceof Request.Read) { // two late messages
                            script.cluster.network.links().delayNext(first, to.index, 700);
                            passes.add(script.cluster.loop.nowMillis());
                        }
                    }
                });
        owners.forEach(o -> fallbacks.forEach(f -> script.cut(o, f)));
        script.run(4_000);
        assertThat(script.write(fallbacks.getFirst(), cart, "milk", null))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(2_000);
        assertThat(script.write(first, cart, "bread", null))
                .isInstanceOf(WriteOutcome.Written.class);
        script.run(16_000); // quiet for long enough

        // The hints wait, as they do behind many others, until the next pass begins.
        fallbacks.forEach(f -> script.node(f).node().hints().setPaused(true));
        script.cluster.network.links().heal();
        assertThat(script.runUntil(() -> !passes.isEmpty(), 10_000)).isTrue();
        script.run(5);
        fallbacks.forEach(f -> script.node(f).node().hints().setPaused(false));
        script.run(20_000);

        ReadOutcome.Several read =
                (ReadOutcome.Several) script.get(first, cart, 3, QuorumMode.SLOPPY);
        assertThat(read.alive().stream().map(v -> new String(v.value(), StandardCharsets.UTF_8)))
                .containsExactlyInAnyOrder("milk", "bread");
    }
}
