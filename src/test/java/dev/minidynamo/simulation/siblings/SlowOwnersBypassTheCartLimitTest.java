package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

@DisplayName("P14: hints do not carry writes into a full cart")
@Tag("slow")
class SlowOwnersBypassTheCartLimitTest {

    private final SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
    private final Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
    private final List<Integer> order =
            SimClusterSpec.order(SimCluster.ring(script.cluster.spec.config()), cart);
    private final List<Integer> owners = order.subList(0, 3);
    private final int coordinator = order.get(3);

    SlowOwnersBypassTheCartLimitTest() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private List<WriteOutcome> write(int times, IntFunction<String> text) {
        return IntStream.range(0, times)
                .mapToObj(i -> script.write(coordinator, cart, text.apply(i), null))
                .toList();
    }

    private Siblings heldAfterTheHeal() {
        script.cluster.network.links().heal();
        script.run(5_000);
        assertThat(script.cluster.nodes)
                .allMatch(node -> node.node().hints().status().count() == 0);
        return ((ReadOutcome.Several) script.get(order.getFirst(), cart, 2, QuorumMode.SLOPPY))
                .held();
    }

    /** The owners' refusals take longer than a coordinator waits before it asks fallbacks. */
    @Test
    void aFullCartStopsGrowing() {
        for (int owner : owners) {
            script.cluster.network.links().slow(owner, coordinator, 210);
            script.cluster.network.links().slow(coordinator, owner, 210);
        }

        List<WriteOutcome> outcomes = write(200, i -> "t" + i);

        assertThat(outcomes.subList(0, 100)).allMatch(WriteOutcome.Written.class::isInstance);
        assertThat(outcomes.subList(100, 200)).allMatch(WriteOutcome.Conflict.class::isInstance);
        assertThat(heldAfterTheHeal().values()).hasSize(100);
    }

    /** The other fallback reaches the owners, so its hints never fill up. */
    @ParameterizedTest(name = "values of {0} bytes")
    @CsvSource({"5, 100", "1000, 10"})
    void aCoordinatorThatReachesNoOwnerAddsOneFullCartAtMost(int bytes, int fitting) {
        script.restartWithLimits(new SiblingLimits(100, 10_000, 10_000, 3_000, 50_000));
        owners.forEach(owner -> script.cut(owner, coordinator));
        script.run(4_000);

        List<WriteOutcome> outcomes = write(300, i -> (1_000 + i) + "x".repeat(bytes - 4));

        assertThat(outcomes.subList(fitting, 300))
                .allMatch(WriteOutcome.Rejected.class::isInstance);
        assertThat(outcomes.getFirst()).isInstanceOf(WriteOutcome.Written.class);
        assertThat(heldAfterTheHeal().values()).hasSize(fitting);
    }

    @Test
    void aClientThatReplacesWhatItReadsWritesOnWhileAllOwnersAreDown() {
        owners.forEach(owner -> script.node(owner).endFor(SimNode.End.KILL, 100_000));
        script.run(4_000);

        Siblings context = null;
        for (int i = 0; i < 300; i++) {
            assertThat(script.write(coordinator, cart, "t" + i, context))
                    .isInstanceOf(WriteOutcome.Written.class);
            context =
                    ((ReadOutcome.Several) script.get(coordinator, cart, 2, QuorumMode.SLOPPY))
                            .held()
                            .context();
        }
    }
}
