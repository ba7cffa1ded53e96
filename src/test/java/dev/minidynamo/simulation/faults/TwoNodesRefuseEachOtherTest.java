package dev.minidynamo.simulation.faults;

import static dev.minidynamo.simulation.faults.FolderStories.keys;
import static dev.minidynamo.simulation.faults.FolderStories.listen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** P13. No copy of the cluster has ever run. One thing happens to the folder of n2. */
@Tag("slow")
class TwoNodesRefuseEachOtherTest {

    enum Event {
        HORIZON_DAMAGED,
        DISK_LOST,
        BACKUP,
        BACKUP_STARTED_TWICE,
        SNAPSHOT
    }

    @ParameterizedTest(name = "{0} nodes, {1}, all restart: {2}")
    @CsvSource({
        "2,HORIZON_DAMAGED,false",
        "2,DISK_LOST,true",
        "2,BACKUP,true",
        "2,BACKUP_STARTED_TWICE,true",
        "2,SNAPSHOT,false",
        "3,HORIZON_DAMAGED,false",
        "3,BACKUP_STARTED_TWICE,true",
        "3,SNAPSHOT,true",
        "4,SNAPSHOT,true",
        "5,SNAPSHOT,true"
    })
    void theClusterHealsByItself(int nodes, Event event, boolean allRestart) {
        assertHealthy(after(nodes, event, allRestart));
    }

    /** Nobody remembers that n2 had more data, and one of two nodes is no majority. */
    @Test
    void theOperatorDecidesAboutASnapshotBesideOneRestartedNode() {
        SimScript script = after(2, Event.SNAPSHOT, true);
        SimNode n2 = script.node(1);
        assertThat(n2.node().status().problems().getFirst().text())
                .startsWith("This node refuses the data folder of n1");

        n2.endFor(SimNode.End.KILL, 200);
        List.of("node.json", "kv/horizon").forEach(n2.disk()::remove);
        script.run(30_000);

        assertHealthy(script);
    }

    private static SimScript after(int nodes, Event event, boolean allRestart) {
        int n = Math.min(3, nodes);
        SimScript script = new SimScript(nodes, n, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        listen(script);
        keys(0, 10).forEach(key -> script.put(0, key, n, QuorumMode.STRICT));
        script.run(1_000);
        SimNode n2 = script.node(1);
        FolderCopy backup = FolderCopy.byTheManual(n2);
        FolderCopy snapshot = FolderCopy.whole(n2);
        script.delete(0, SimClusterSpec.key(0), n);
        script.run(2 * SimNodeOptions.GRACE_MILLIS);

        if (allRestart) {
            script.cluster.nodes.stream()
                    .filter(node -> node != n2)
                    .forEach(node -> node.endFor(SimNode.End.KILL, 3_000));
        }
        n2.endFor(SimNode.End.KILL, 200);
        switch (event) {
            case HORIZON_DAMAGED -> {
                FolderCopy now = FolderCopy.whole(n2);
                now.files().get("kv/horizon")[12] ^= 1;
                now.replace(n2);
            }
            case DISK_LOST -> n2.disk().lose();
            case BACKUP -> backup.replace(n2);
            case BACKUP_STARTED_TWICE -> {
                backup.replace(n2);
                script.run(1_500);
                n2.endFor(SimNode.End.KILL, 200);
            }
            case SNAPSHOT -> snapshot.replace(n2);
        }
        script.run(120_000);
        return script;
    }

    private static void assertHealthy(SimScript script) {
        int n = script.cluster.spec.n();
        assertThat(script.get(0, SimClusterSpec.key(1), n, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.Value.class);
        assertThat(script.get(0, SimClusterSpec.key(0), n, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.NotFound.class);
        assertThat(script.node(1).node().status().problems()).isEmpty();
    }
}
