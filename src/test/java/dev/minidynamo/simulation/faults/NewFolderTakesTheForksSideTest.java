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
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * P1. The cluster is younger than the grace. Its last node still runs its first process; the others
 * have restarted once. The operator looks at a backup by starting it, and later restores n1 from
 * it.
 */
@Tag("slow")
class NewFolderTakesTheForksSideTest {

    private List<String> ended;

    private SimScript afterTheSlip(int nodes) {
        SimScript real = new SimScript(nodes, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        ended = listen(real);
        keys(0, 20).forEach(key -> put(real, key));
        real.run(1_000);
        SimScript copy = startCopy(real, backup(real, nodes));
        copy.run(20_000); // Nobody writes to it.
        for (int i = 0; i < nodes - 1; i++) {
            real.node(i).endFor(SimNode.End.KILL, 200);
            real.run(8_000);
        }
        real.node(0).endFor(SimNode.End.KILL, 200);
        FolderCopy.whole(copy.node(0)).replace(real.node(0));
        real.run(40_000);
        return real;
    }

    private static void empty(SimScript script, int... nodes) {
        for (int i : nodes) {
            script.node(i).endFor(SimNode.End.KILL, 200);
            script.node(i).disk().lose();
        }
        script.run(60_000);
    }

    @Test
    void fiveNodesTheHealthyNodeDoesNotEnd() {
        SimScript real = afterTheSlip(5);
        empty(real, 0); // The operator follows the advice.
        List<String> all = List.copyOf(ended);
        ended.clear();
        empty(real, 4);
        assertThat(all).doesNotContain("n5");
    }

    @Test
    void fourNodesEmptyingTheWrongFolderEndsTheDispute() {
        SimScript real = afterTheSlip(4);
        empty(real, 0);
        empty(real, 3);
        assertThat(real.node(1).node().status().problems()).isEmpty();
    }

    @Test
    void fourNodesFollowingTheAdviceLosesNoAcknowledgedWrite() {
        SimScript real = afterTheSlip(4);
        List<Key> acknowledged =
                keys(100, 200).stream()
                        .filter(key ->
                                real.put(3, key, 2, QuorumMode.SLOPPY)
                                        instanceof WriteOutcome.Written)
                        .toList();
        real.run(5_000);
        empty(real, 0, 3); // One more than the advice names.
        assertThat(acknowledged).isNotEmpty();
        assertThat(missing(real, 1, acknowledged).size()).as("lost writes").isZero();
    }
}
