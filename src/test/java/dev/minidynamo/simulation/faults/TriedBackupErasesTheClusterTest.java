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

import java.util.List;
import java.util.stream.IntStream;

/**
 * P1, P7. The copies of a backup run for a while as a separate cluster, as in "Restore some keys".
 * Later, one node of the real cluster is restored from its copy.
 */
class TriedBackupErasesTheClusterTest {

    private static final Key DELETED = SimClusterSpec.key(0);
    private static final List<Key> LATER =
            IntStream.range(100, 120).mapToObj(SimClusterSpec::key).toList();

    @ParameterizedTest(name = "the copies have run: {0}")
    @ValueSource(booleans = {false, true})
    void theHealthyNodesKeepTheirData(boolean tried) {
        SimScript real = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        real.cluster.setListener(new SimClusterListener() {});
        put(real, DELETED);
        real.run(1_000);
        List<FolderCopy> backup = real.cluster.nodes.stream().map(FolderCopy::byTheManual).toList();
        real.delete(0, DELETED, 3);
        LATER.forEach(key -> put(real, key));
        real.run(2 * SimNodeOptions.GRACE_MILLIS);

        SimScript separate = SimScript.notStarted(3, 3, 2, 2);
        separate.cluster.setListener(new SimClusterListener() {});
        separate.cluster.loop.runFor(real.cluster.loop.nowMillis());
        separate.cluster.nodes.forEach(node -> backup.get(node.index).replace(node));
        if (tried) {
            separate.cluster.nodes.forEach(SimNode::boot);
            separate.run(10_000);
        }
        real.run(15_000);

        real.node(0).endFor(SimNode.End.KILL, 200);
        FolderCopy.whole(separate.node(0)).replace(real.node(0));
        real.run(30_000);

        assertThat(real.isSettled(0, 1, 2)).isTrue();
        assertThat(LATER.stream().filter(key -> exists(real, key)).count())
                .as("keys that are left; the deleted key exists: %s", exists(real, DELETED))
                .isEqualTo(LATER.size());
        assertThat(exists(real, DELETED)).isFalse();
    }

    private static void put(SimScript script, Key key) {
        assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private static boolean exists(SimScript script, Key key) {
        ReadOutcome read = script.get(1, key, 3, QuorumMode.STRICT);
        assertThat(read).isNotInstanceOf(ReadOutcome.Unavailable.class);
        return read instanceof ReadOutcome.Value;
    }
}
