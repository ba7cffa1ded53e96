package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P9. The disk that three nodes share is full, and the last refused write has reached only one of
 * them. Then the machine is off.
 */
class FullDiskAfterALongPauseTest {

    private static final Key KEY = SimClusterSpec.key(0);

    @ParameterizedTest(name = "off for {0} ms")
    @ValueSource(longs = {1_000, 2 * SimNodeOptions.GRACE_MILLIS})
    void readsGoOn(long offMillis) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        script.put(0, KEY, 3, QuorumMode.STRICT);
        fill(script.node(1));
        fill(script.node(2));
        int next = 1;
        while (script.put(0, SimClusterSpec.key(next), 2, QuorumMode.SLOPPY)
                instanceof WriteOutcome.Written) {
            next++;
        }
        script.run(1_000);
        fill(script.node(0));

        script.cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, offMillis));
        script.run(offMillis + 30_000);

        assertThat(script.get(0, KEY, 2, QuorumMode.SLOPPY))
                .as("n2 lacks %d partitions", script.node(1).node().catchUp().pendingPartitions())
                .isInstanceOf(ReadOutcome.Value.class);

        script.node(1).endFor(SimNode.End.KILL, 200);
        script.run(5_000);
        Key refused = SimClusterSpec.key(next);
        assertThat(script.node(1).node().catchUp().mayAnswer(refused) == ReadEligibility.YES)
                .as("n2 answers for the key that it could not store")
                .isEqualTo(offMillis < SimNodeOptions.GRACE_MILLIS);

        script.cluster.nodes.forEach(node -> node.disk().setCapacityBytes(Long.MAX_VALUE));
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2), 20_000)).isTrue();
    }

    private static void fill(SimNode node) {
        node.disk().setCapacityBytes(node.disk().usedBytes());
    }
}
