package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P1. All disks are lost, and the nodes start empty. The operator then applies the manual's
 * procedure "Restore one node" to one node after the other.
 */
@Tag("slow")
class BackupsRestoreEveryKeyTest {

    @ParameterizedTest(name = "n1 restarts once after its restore: {0}")
    @ValueSource(booleans = {false, true})
    void everyKeyOfTheBackupIsThere(boolean restarts) {
        Story story = Story.ofNodes(5).start();
        List<Key> keys = keys(0, 100);
        keys.forEach(key -> story.put(N1, key, w(3, STRICT)));
        story.waitFor(2 * GRACE);
        List<FolderCopy> backup = story.nodes().stream().map(story::backUp).toList();
        for (int node : story.nodes()) {
            story.restartWithEmptyDisk(node);
        }
        story.waitFor(seconds(10));

        for (int node : story.nodes()) {
            story.restore(node, backup.get(node));
            if (restarts && node == 0) {
                // The node restarts before the first pass of its reaper, which in production comes
                // after a minute.
                story.waitFor(seconds(2.5));
                story.restart(node);
            }
            story.waitFor(seconds(20));
        }

        assertThat(
                        keys.stream()
                                .filter(key ->
                                        !(story.get(N1, key, r(3, STRICT))
                                                instanceof ReadOutcome.Value))
                                .count())
                .as("missing keys of 100")
                .isZero();
    }
}
