package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** P7. A node gets a backup with a value whose tombstone has been removed since. */
@Execution(ExecutionMode.CONCURRENT)
class BackupsBringNoValueBackTest {

    private static final Key KEY = key(0);

    @Test
    void aBackupBringsNoDeletedValueBack() {
        Story story = Story.ofNodes(3).start();
        Key milk = key("milk");
        story.put(N1, milk, "1 l", w(3));
        FolderCopy monday = story.backUp(N1);
        story.delete(N2, milk, w(3));
        story.waitUntil(() -> !story.holds(N2, milk), 2 * GRACE);

        story.restore(N1, monday);
        story.waitUntil(story::isSettled, seconds(30));

        assertThat(story.get(N2, milk, r(3, STRICT))).isMissing();
    }

    /** One node is restored from an old backup. Nothing else fails. */
    @ParameterizedTest(name = "r={0}, w={1}")
    @CsvSource({"2, 2", "3, 1", "1, 1"})
    void aDeletedValueStaysDeletedWithAnyQuorums(int r, int w) {
        Story story = Story.ofNodes(3).r(r).w(w).start();

        story.put(N1, KEY, w(3, STRICT));
        story.waitFor(seconds(1));
        story.snapshotNowAndRestoreAfter(N1, seconds(30));
        story.delete(N2, KEY, w(3));
        story.waitFor(minutes(1));

        assertThat(story.get(N2, KEY, r(3, STRICT))).isMissing();
    }

    /**
     * A backup is copied over the folder of a node, which was not emptied first. So the old log
     * lies beside the current {@code kv/horizon}.
     */
    @ParameterizedTest(name = "emptied first: {0}; the delete comes {1} ms after the backup")
    @CsvSource({"true, 5000", "false, 5000", "false, 0"})
    void aBackupThatIsCopiedOverTheFolderBringsNothingBack(boolean emptied, long millis) {
        Story story = Story.ofNodes(3).start();
        story.put(N1, key(1), w(3, STRICT));
        story.put(N1, KEY, w(3, STRICT));
        story.waitFor(seconds(1));
        FolderCopy backup = story.backUp(N1);
        story.waitFor(millis);
        story.delete(N1, KEY, w(3));
        story.waitFor(2 * GRACE);
        assertThat(story.versionAt(N2, KEY)).isNull();

        story.restart(N1);
        if (emptied) {
            story.loseDisk(N1);
        }
        story.copyOverFolder(N1, backup);
        story.waitFor(seconds(20));

        assertThat(story.get(N2, KEY, r(2, STRICT))).isMissing();
    }

    /**
     * All nodes are stopped, and n1 is restored from an old backup. n2 starts some seconds before
     * the others, and must not fetch the deleted value from n1.
     */
    @ParameterizedTest(name = "n2 starts {0} ms earlier")
    @ValueSource(ints = {1_000, 5_000})
    void aNodeThatStartsAloneFetchesNoDeletedValue(int earlierMillis) {
        Story story = Story.ofNodes(3).start();

        story.put(N1, KEY, w(3, STRICT));
        story.waitFor(seconds(1));
        story.snapshotNowAndRestoreAfter(N1, seconds(30));
        story.delete(N2, KEY, w(3));
        story.waitFor(seconds(29.5));
        assertThat(story.nodes()).allMatch(node -> story.node(node).store().queries().isEmpty());

        story.killFor(N2, seconds(1));
        story.killFor(N1, seconds(1) + earlierMillis);
        story.killFor(N3, seconds(1) + earlierMillis);
        story.waitFor(seconds(40));

        assertThat(story.get(N2, KEY, r(3, STRICT))).isMissing();
    }

    /**
     * All nodes are upgraded, and some of them start with empty folders. The empty nodes know
     * nothing of the tombstones that the older release has removed. So the nodes that kept their
     * folders have to account for those removals, even if they are a minority.
     */
    @ParameterizedTest(name = "{0} of 3 nodes start empty")
    @ValueSource(ints = {0, 1, 2})
    void aBackupFromBeforeTheUpgradeBringsNothingBack(int empty) {
        Story story = Story.ofNodes(3).withJoin().start();
        story.put(N1, KEY, w(3, STRICT));
        story.waitFor(seconds(1));
        FolderCopy backup = story.backUp(N1);
        story.delete(N1, KEY, w(3));
        story.waitFor(2 * GRACE);

        for (int node : story.nodes()) {
            story.killFor(node, node == N2 ? millis(100) : seconds(1.1));
            story.disk(node).remove("kv/horizon");
        }
        story.nodes().subList(1, 1 + empty).forEach(story::loseDisk);
        story.waitFor(minutes(1));

        story.restore(N1, backup);
        story.waitFor(seconds(20));

        assertThat(story.get(N2, KEY, r(2, STRICT)))
                .as("with %s", story.node(N3).horizon().own())
                .isMissing();
    }
}
