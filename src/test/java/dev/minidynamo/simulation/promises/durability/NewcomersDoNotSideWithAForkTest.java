package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.promises.durability.ForkSteps.backup;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.missing;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.put;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.startCopy;
import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * P1, P7. The story of {@link AForkedFolderErasesNothingTest} with three nodes, in a cluster that
 * grows.
 */
@Tag("slow")
class NewcomersDoNotSideWithAForkTest {

    private static final Key DELETED = key(0);
    private static final List<Key> LATER = keys(100, 200);

    private final Story real = Story.ofNodes(3).spares(2).start();

    private FolderCopy forkedFolder() {
        put(real, DELETED);
        real.waitFor(seconds(1));
        List<FolderCopy> backup = backup(real, 3);
        real.delete(N1, DELETED, w(3));
        LATER.forEach(key -> put(real, key));
        real.waitFor(2 * GRACE);
        Story fork = startCopy(real, backup);
        fork.waitFor(seconds(10));
        fork.delete(N1, key(1), w(3));
        fork.waitFor(2 * GRACE);
        real.waitFor(seconds(15) + 2 * GRACE);
        return fork.snapshot(N1);
    }

    private void giveToN1(FolderCopy folder) {
        real.killFor(N1, millis(100));
        real.replaceFolder(N1, folder);
    }

    @Test
    void twoNodesJoinByAFile() {
        giveToN1(forkedFolder());
        // This is what a restart with --nodes=5 does.
        real.restartAllWithMembers(N1, N2, N3, N4, N5);
        real.waitFor(seconds(90));
        assertThat(missing(real, N2, LATER).size()).as("lost writes").isZero();
    }

    @Test
    void twoNodesJoinOneAfterTheOther() {
        giveToN1(forkedFolder());
        // n2 and n3 restart too, as they do if one command runs the whole cluster.
        real.killFor(N2, millis(100));
        real.killFor(N3, millis(100));
        real.waitFor(seconds(20));
        real.moveToMembers(N1, N2, N3, N4, N5);
        real.waitFor(minutes(2));
        assertThat(missing(real, N2, LATER).size()).as("lost writes").isZero();
        assertThat(real.node(N2).catchUp().folderProblem()).doesNotContain("n4");
    }

    /**
     * The new node has joined after the backup was taken, but long before the operator restores the
     * forked folder by mistake.
     */
    @Test
    void aForkFromBeforeAJoinBringsNoDeletedValueBack() {
        FolderCopy folder = forkedFolder();
        real.moveToMembers(N1, N2, N3, N4);
        real.waitFor(seconds(30));
        assertThat(real.isSettled(N1, N2, N3, N4)).isTrue();
        assertThat(real.get(N2, DELETED, r(3, STRICT))).isMissing();
        giveToN1(folder);
        real.waitFor(seconds(40));
        assertThat(real.get(N2, DELETED, r(2, STRICT))).isNotInstanceOf(ReadOutcome.Value.class);
    }
}
