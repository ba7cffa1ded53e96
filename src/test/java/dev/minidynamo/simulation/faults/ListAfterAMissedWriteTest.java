package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** P15: an export through a node that has missed a write. */
class ListAfterAMissedWriteTest {

    private static final Key KEY = SimClusterSpec.key(0);

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.NEVER);

    /** Stores the key on all nodes, and kills one; returns another one. */
    private int storeAndKill(int stale) {
        script.cluster.setListener(new SimClusterListener() {});
        int writer = (stale + 1) % 3;
        script.put(writer, KEY, 3, QuorumMode.SLOPPY);
        script.node(writer).node().hints().setPaused(true);
        script.node(stale).endFor(SimNode.End.KILL, 4_000);
        script.run(3_000);
        return writer;
    }

    private ListOutcome.Page export(int at) {
        script.run(6_000);
        ListOutcome[] outcome = {null};
        Request.ListKeys scan = new Request.ListKeys(KeyRange.ALL, false, 100);
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
        script.call(at, node -> node.list(scan, true, options, o -> outcome[0] = o));
        script.runUntil(() -> outcome[0] != null, 5_000);
        return (ListOutcome.Page) outcome[0];
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anOverwrittenKeyHasItsNewValue(int stale) {
        WriteOutcome written = script.put(storeAndKill(stale), KEY, 2, QuorumMode.SLOPPY);
        assertThat(export(stale).values().getFirst().getFirst().version())
                .isEqualTo(((WriteOutcome.Written) written).version());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aDeletedKeyIsLeftOut(int stale) {
        script.delete(storeAndKill(stale), KEY, 2);
        assertThat(export(stale).entries()).isEmpty();
    }
}
