package dev.minidynamo.simulation.faults;

import static dev.minidynamo.simulation.faults.FolderStories.backup;
import static dev.minidynamo.simulation.faults.FolderStories.keys;
import static dev.minidynamo.simulation.faults.FolderStories.listen;
import static dev.minidynamo.simulation.faults.FolderStories.missing;
import static dev.minidynamo.simulation.faults.FolderStories.put;
import static dev.minidynamo.simulation.faults.FolderStories.startCopy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** P1, P7. The story of {@link ForkedFolderTest} with three nodes, in a cluster that grows. */
@Tag("slow")
class NewcomersGiveTheForkAMajorityTest {

    private static final Key DELETED = SimClusterSpec.key(0);
    private static final List<Key> LATER = keys(100, 200);

    private final SimScript real =
            new SimScript(5, 2, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    private FolderCopy forkedFolder() {
        listen(real);
        put(real, DELETED);
        real.run(1_000);
        List<FolderCopy> backup = backup(real, 3);
        real.delete(0, DELETED, 3);
        LATER.forEach(key -> put(real, key));
        real.run(2 * SimNodeOptions.GRACE_MILLIS);
        SimScript fork = startCopy(real, backup);
        fork.run(10_000);
        fork.delete(0, SimClusterSpec.key(1), 3);
        fork.run(2 * SimNodeOptions.GRACE_MILLIS);
        real.run(15_000 + 2 * SimNodeOptions.GRACE_MILLIS);
        return FolderCopy.whole(fork.node(0));
    }

    private void giveToN1(FolderCopy folder) {
        real.node(0).endFor(SimNode.End.KILL, 100);
        folder.replace(real.node(0));
    }

    @Test
    void twoNodesJoinByAFile() {
        giveToN1(forkedFolder());
        real.cluster.restartWith(new PlanStep.NewRing(0, 0b11111, 0)); // --nodes=5
        real.run(90_000);
        assertThat(missing(real, 1, LATER).size()).as("lost writes").isZero();
    }

    @Test
    void twoNodesJoinOneAfterTheOther() {
        giveToN1(forkedFolder());
        real.node(1).endFor(SimNode.End.KILL, 100); // One command runs the whole cluster.
        real.node(2).endFor(SimNode.End.KILL, 100);
        real.run(20_000);
        real.cluster.operator.setDesiredMembers(0b11111);
        real.run(120_000);
        assertThat(missing(real, 1, LATER).size()).as("lost writes").isZero();
        assertThat(real.node(1).node().catchUp().folderProblem()).doesNotContain("n4");
    }

    /** Here the node has joined long before the slip, but after the backup. */
    @Test
    void aForkFromBeforeAJoinBringsNoDeletedValueBack() {
        FolderCopy folder = forkedFolder();
        real.cluster.operator.setDesiredMembers(0b01111);
        real.run(30_000);
        assertThat(real.isSettled(0, 1, 2, 3)).isTrue();
        assertThat(real.get(1, DELETED, 3, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.NotFound.class);
        giveToN1(folder);
        real.run(40_000);
        assertThat(real.get(1, DELETED, 2, QuorumMode.STRICT))
                .isNotInstanceOf(ReadOutcome.Value.class);
    }
}
