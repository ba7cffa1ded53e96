package dev.minidynamo.store.membership.catchup;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.store.replica.ReadEligibility.AWAY;
import static dev.minidynamo.store.replica.ReadEligibility.BLANK;
import static dev.minidynamo.store.replica.ReadEligibility.UNCHECKED;
import static dev.minidynamo.store.replica.ReadEligibility.YES;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** The examples in the documentation of the package. */
class CatchUpExamplesTest {

    private final Story story = Story.ofNodes(3).spares(1).startWithKeys(10);

    @Test
    void aRestartedNodeOnlyAsksItsPeers() {
        story.waitFor(seconds(2));
        story.kill(N1);
        story.start(N1);

        assertThat(statesUntil(N1, YES)).containsExactly(UNCHECKED, YES);
        assertThat(story.node(N1).catchUp().pendingPartitions()).isZero();
    }

    @Test
    void aNodeThatLostItsDiskWaitsForBothOtherOwners() {
        story.kill(N1);
        story.kill(N2);
        story.loseDisk(N1);
        story.start(N1);
        assertThat(story.happens(() -> story.hasCaughtUp(N1), seconds(12))).isFalse();

        story.start(N2);

        assertThat(statesUntil(N1, YES)).containsExactly(BLANK, YES);
    }

    @Test
    void aRecentBackupCountsAsOldFromItsStart() {
        FolderCopy backup = story.backUp(N1);
        story.kill(N1);
        story.replaceFolder(N1, backup);
        story.cut(List.of(N1), List.of(N2, N3));
        story.start(N1);
        story.after(seconds(5), story::healNetwork);

        assertThat(statesUntil(N1, YES)).containsExactly(AWAY, YES);
    }

    @Test
    void aBackupThatIsOlderThanTheGraceCountsAsOldAtOnce() {
        FolderCopy backup = story.backUp(N1);
        story.waitFor(GRACE + seconds(1));
        story.kill(N1);
        story.replaceFolder(N1, backup);
        story.start(N1);

        assertThat(statesUntil(N1, YES)).containsExactly(AWAY, YES);
    }

    @Test
    void aJoiningNodeHasCaughtUpButCopiesItsPartitions() {
        story.startNewcomer(N4);
        assertThat(statesUntil(N4, YES)).containsExactly(BLANK, YES);
        story.waitFor(seconds(2));
        CatchUpManager newcomer = story.node(N4).catchUp();

        story.beginRingChange(N1, joining(N4));
        story.waitUntil(() -> newcomer.pendingPartitions() > 0, seconds(10));

        assertThat(newcomer.partitionsInTransfer().cardinality())
                .isEqualTo(newcomer.pendingPartitions());
        story.waitUntil(
                () -> {
                    assertThat(story.nodes()).allMatch(story::hasCaughtUp);
                    return !newcomer.isRingChanging();
                },
                seconds(30));
        assertThat(story.node(N1).catchUp().copiesToHandOver()).isZero();
    }

    /** Returns the states through which a node goes, looking after each event. */
    private List<ReadEligibility> statesUntil(int node, ReadEligibility last) {
        List<ReadEligibility> states = new ArrayList<>();
        long deadline = story.now() + seconds(30);
        while (!states.contains(last) && story.now() < deadline) {
            if (story.isUp(node)) {
                ReadEligibility state = story.node(node).catchUp().readEligibility();
                if (states.isEmpty() || states.getLast() != state) {
                    states.add(state);
                }
            }
            story.waitForOneEvent();
        }
        return states;
    }
}
