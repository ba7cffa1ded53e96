package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.promises.durability.ForkSteps.backup;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.missing;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.put;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.startCopy;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * P1. The cluster is younger than the grace period. Its last node has never restarted, and the
 * other nodes have restarted once. The operator inspects a backup by starting it as a separate
 * cluster, and later restores n1 from that cluster.
 */
@Tag("slow")
class AYoungClusterOutlivesAForkTest {

    private Story afterTheSlip(int nodes) {
        Story real = Story.ofNodes(nodes).start();

        keys(0, 20).forEach(key -> put(real, key));
        real.waitFor(seconds(1));
        Story copy = startCopy(real, backup(real, nodes));
        // No client writes to the copy.
        copy.waitFor(seconds(20));
        for (int i = 0; i < nodes - 1; i++) {
            real.restart(i);
            real.waitFor(seconds(8));
        }
        real.restore(N1, copy.snapshot(N1));
        real.waitFor(seconds(40));
        return real;
    }

    private static void empty(Story story, int... nodes) {
        for (int i : nodes) {
            story.restartWithEmptyDisk(i);
        }
        story.waitFor(minutes(1));
    }

    @Test
    void fiveNodesTheHealthyNodeDoesNotEnd() {
        Story real = afterTheSlip(5);
        // The operator replaces the forked folder with an empty one, as the nodes advise.
        empty(real, N1);
        List<String> all = real.reasonsToEnd();
        empty(real, N5);
        assertThat(all).noneMatch(reason -> reason.startsWith("n5"));
    }

    @Test
    void fourNodesEmptyingTheWrongFolderEndsTheDispute() {
        Story real = afterTheSlip(4);
        empty(real, N1);
        empty(real, N4);
        assertThat(real.node(N2).status().problems()).isEmpty();
    }

    @Test
    void fourNodesFollowingTheAdviceLosesNoAcknowledgedWrite() {
        Story real = afterTheSlip(4);
        List<Key> acknowledged =
                keys(100, 200).stream()
                        .filter(key -> real.tryPut(N4, key, w(2)) instanceof WriteOutcome.Written)
                        .toList();
        real.waitFor(seconds(5));
        // The nodes advise replacing one folder, but the operator replaces two with empty ones.
        empty(real, N1, N4);
        assertThat(acknowledged).isNotEmpty();
        assertThat(missing(real, N2, acknowledged).size()).as("lost writes").isZero();
    }
}
