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

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1. All disks are lost, and the nodes come up empty. "Restore one node" is applied to each in
 * turn.
 */
@Tag("slow")
class RestartOfTheFirstRestoredNodeTest {

    @ParameterizedTest(name = "n1 restarts once after its restore: {0}")
    @ValueSource(booleans = {false, true})
    void everyKeyOfTheBackupIsThere(boolean restarts) {
        SimScript script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        List<Key> keys = IntStream.range(0, 100).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key -> script.put(0, key, 3, QuorumMode.STRICT));
        script.run(2 * SimNodeOptions.GRACE_MILLIS);
        List<FolderCopy> backup =
                script.cluster.nodes.stream().map(FolderCopy::byTheManual).toList();
        for (SimNode node : script.cluster.nodes) {
            node.endFor(SimNode.End.KILL, 200);
            node.disk().lose();
        }
        script.run(10_000);

        for (SimNode node : script.cluster.nodes) {
            node.endFor(SimNode.End.KILL, 200);
            backup.get(node.index).replace(node);
            if (restarts && node.index == 0) {
                script.run(2_500); // before the first pass of the reaper, in production a minute
                node.endFor(SimNode.End.KILL, 200);
            }
            script.run(20_000);
        }

        assertThat(
                        keys.stream()
                                .filter(key ->
                                        !(script.get(0, key, 3, QuorumMode.STRICT)
                                                instanceof ReadOutcome.Value))
                                .count())
                .as("missing keys of 100")
                .isZero();
    }
}
