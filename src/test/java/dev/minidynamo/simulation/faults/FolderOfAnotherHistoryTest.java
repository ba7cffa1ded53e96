package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P1. A copy of all folders runs as a second cluster, and removes a tombstone of its own. Then one
 * of its folders replaces that of a node in the first cluster.
 */
class FolderOfAnotherHistoryTest {

    private static final Key KEY = SimClusterSpec.key(0);

    @ParameterizedTest(name = "the second cluster deletes a key: {0}")
    @ValueSource(booleans = {false, true})
    void theHealthyNodesKeepTheirData(boolean deletes) {
        SimScript first = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        SimScript second = SimScript.notStarted(3, 3, 2, 2);
        first.cluster.setListener(new SimClusterListener() {});
        second.cluster.setListener(new SimClusterListener() {});
        second.cluster.loop.runFor(first.cluster.loop.nowMillis());
        for (SimNode node : second.cluster.nodes) {
            FolderCopy.whole(first.node(node.index)).replace(node);
            node.boot();
        }
        assertThat(first.put(0, KEY, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
        second.run(6_000);
        if (deletes) {
            second.delete(0, SimClusterSpec.key(1), 3);
        }
        second.run(2 * SimNodeOptions.GRACE_MILLIS);
        first.run(3 * SimNodeOptions.GRACE_MILLIS);

        first.node(0).endFor(SimNode.End.KILL, 200);
        FolderCopy.whole(second.node(0)).replace(first.node(0));
        first.run(20_000);

        assertThat(first.get(1, KEY, 2, QuorumMode.STRICT)).isInstanceOf(ReadOutcome.Value.class);
        first.node(0).endFor(SimNode.End.KILL, 200); // The operator follows the advice.
        first.node(0).disk().lose();
        first.run(10_000);
        assertThat(first.get(1, KEY, 3, QuorumMode.STRICT)).isInstanceOf(ReadOutcome.Value.class);
    }
}
