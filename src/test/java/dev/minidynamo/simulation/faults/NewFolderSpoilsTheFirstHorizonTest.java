package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * P7. All nodes are upgraded, and some of them start with empty folders. They know nothing of the
 * removals of the older release, so the other nodes have to cover these, however few they are.
 */
class NewFolderSpoilsTheFirstHorizonTest {

    private static final Key KEY = SimClusterSpec.key(0);

    @ParameterizedTest(name = "{0} of 3 nodes start empty")
    @ValueSource(ints = {0, 1, 2})
    void aBackupFromBeforeTheUpgradeBringsNothingBack(int empty) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        script.put(0, KEY, 3, QuorumMode.STRICT);
        script.run(1_000);
        FolderCopy backup = FolderCopy.byTheManual(script.node(0));
        script.delete(0, KEY, 3);
        script.run(2 * SimNodeOptions.GRACE_MILLIS);

        for (SimNode node : script.cluster.nodes) {
            node.endFor(SimNode.End.KILL, node.index == 1 ? 100 : 1_100);
            node.disk().remove("kv/horizon");
        }
        script.cluster.nodes.subList(1, 1 + empty).forEach(node -> node.disk().lose());
        script.run(60_000);

        script.node(0).endFor(SimNode.End.KILL, 200);
        backup.replace(script.node(0));
        script.run(20_000);

        assertThat(script.get(1, KEY, 2, QuorumMode.STRICT))
                .as("with %s", script.node(2).node().store().horizon().own())
                .isInstanceOf(ReadOutcome.NotFound.class);
    }
}
