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
import org.junit.jupiter.params.provider.CsvSource;

/**
 * P7. A backup is copied over the folder of a node, which was not emptied first. So the old log
 * lies beside the current {@code kv/horizon}.
 */
class BackupCopiedOverTheFolderTest {

    private static final Key KEY = SimClusterSpec.key(0);

    @ParameterizedTest(name = "emptied first: {0}; the delete comes {1} ms after the backup")
    @CsvSource({"true, 5000", "false, 5000", "false, 0"})
    void aDeletedValueStaysDeleted(boolean emptied, long millis) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        script.put(0, SimClusterSpec.key(1), 3, QuorumMode.STRICT);
        script.put(0, KEY, 3, QuorumMode.STRICT);
        script.run(1_000);
        FolderCopy backup = FolderCopy.byTheManual(script.node(0));
        script.run(millis);
        script.delete(0, KEY, 3);
        script.run(2 * SimNodeOptions.GRACE_MILLIS);
        assertThat(script.node(1).node().store().version(KEY)).isNull();

        script.node(0).endFor(SimNode.End.KILL, 200);
        if (emptied) {
            script.node(0).disk().lose();
        }
        backup.copyOver(script.node(0));
        script.run(20_000);

        assertThat(script.get(1, KEY, 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.NotFound.class);
    }
}
