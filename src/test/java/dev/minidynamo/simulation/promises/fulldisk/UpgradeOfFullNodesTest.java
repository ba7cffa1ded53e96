package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.*;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeProblem;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** P9 after an upgrade from 1.1.0, whose reserve was one segment. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class UpgradeOfFullNodesTest {

    private long reserve = SpaceSteps.SEGMENT;
    private long memory = 1 << 20;

    private final Story story =
            SpaceSteps.nodes(3)
                    .stores(store ->
                            store.withLog(store.log().withReserve(reserve)).withIndexBytes(memory))
                    .start();

    private void upgrade() {
        reserve = 2 * SpaceSteps.SEGMENT;
        for (int node : story.nodes()) {
            story.restart(node);
            story.waitFor(seconds(10));
        }
    }

    private void fillAndUpgrade(int lasting) {
        story.nodes().forEach(node -> story.disk(node).setCapacityBytes(400 << 10));
        SpaceSteps.fill(story, "user/", lasting, bytes(200));
        SpaceSteps.fill(story, "session/", 5_000, expiring(bytes(200), seconds(30)));

        upgrade();
        story.waitFor(minutes(8));
    }

    @Test
    void disksThatWereFullOfExpiredValuesHaveRoomAgain() {
        fillAndUpgrade(0);

        assertThat(SpaceSteps.fill(story, "next/", 300, bytes(200))).isEqualTo(300);
    }

    /**
     * The oldest segment contains only live records. Compacting it needs a copy of all of them,
     * which does not fit into the reserve of the older release.
     */
    @Test
    void aDiskThatCannotCompactSaysHowMuchSpaceItNeeds() {
        fillAndUpgrade(140);
        assertThat(story.node(N1).status().problems())
                .extracting(NodeProblem::text)
                .contains(
                        "The disk is full, so writes are refused; delete keys, or free at least 1"
                                + " MiB on the disk or in your disk quota.");

        for (int node : story.nodes()) {
            story.disk(node)
                    .setCapacityBytes(
                            (400 << 10) + story.node(node).store().upkeep().missingDiskBytes());
        }
        story.waitFor(minutes(8));

        assertThat(SpaceSteps.fill(story, "next/", 300, bytes(200))).isEqualTo(300);
    }

    /**
     * The test lowers the memory limit to imitate that each key takes five more bytes after the
     * upgrade.
     */
    @Test
    void aMemoryThatWasFullTakesOverwritesAndDeletesAndHasRoomAgain() {
        memory = 40_000;
        upgrade();
        int keys = SpaceSteps.fill(story, "user/", 5_000, bytes(20));
        memory = 37_000;
        upgrade();

        story.put(N1, key("user/0"), w(3));
        for (int i = 0; i < keys / 4; i++) {
            story.delete(N1, key("user/" + i), w(2));
        }
        story.waitFor(minutes(6));

        assertThat(story.tryPut(N1, key("next"), w(3))).isWritten();
    }
}
