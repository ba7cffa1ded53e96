package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P16. Five nodes of equal size have room for all keys, but four do not. So after one node is
 * removed, the others cannot copy all of their new partitions, and refuse reads of those. No key
 * has more than one owner that refuses.
 */
@Tag("slow")
class FullNodesCanBeExportedTest {

    /** The memory for keys with which n4 and n5 start. */
    private long indexBytesOfLastTwo = 25_000;

    private final Story story =
            Story.ofNodes(5)
                    .stores((node, store) ->
                            store.withIndexBytes(node >= N4 ? indexBytesOfLastTwo : 25_000))
                    .start();

    private ListOutcome list(OperationOptions options) {
        return story.waitForAnswer(
                story.clientOf(N1).list(null, 1_000, /* withValues= */ true, options), seconds(20));
    }

    private List<Key> fillNearly() {
        int count = 0;
        while (story.nodes().stream()
                .allMatch(
                        node -> story.node(node).store().upkeep().space().indexBytes() < 23_000)) {
            story.put(N1, keys(count, ++count).getFirst(), w(3));
        }
        return keys(0, count);
    }

    /**
     * The two full nodes would not answer a repeated request either. So the export reports them as
     * not heard from, like members that are down.
     */
    @Test
    void twoFullNodesThatHaveLostTheirDisksAreNamed() {
        List<Key> written = fillNearly();
        indexBytesOfLastTwo = 10_000;
        story.restartWithEmptyDisk(N4);
        story.restartWithEmptyDisk(N5);
        story.waitFor(seconds(30));
        assertThat(written)
                .as("the keys that single reads find")
                .allMatch(key -> story.get(N1, key, r(2)) instanceof ReadOutcome.Value);

        assertThat(list(r(2).withComplete(true)))
                .isInstanceOfSatisfying(
                        ListOutcome.Page.class,
                        export -> {
                            assertThat(export.entries()).hasSameSizeAs(written);
                            assertThat(export.unheard()).containsExactly(id(N4), id(N5));
                        });
    }

    @ParameterizedTest(name = "the node is dead: {0}")
    @ValueSource(booleans = {true, false})
    void afterARemovalForWhichTheOthersHaveNoRoom(boolean dead) {
        List<Key> written = fillNearly();
        if (dead) {
            story.kill(N5);
            story.waitFor(seconds(4));
        }
        story.changeRing(N1, dead ? removingDead(N5) : leaving(N5));
        story.waitFor(seconds(30));
        assertThat(written)
                .as("the keys that single reads find")
                .allMatch(key -> story.get(N1, key, r(2)) instanceof ReadOutcome.Value);
        assertThat(((ListOutcome.Page) list(r(2))).entries()).hasSameSizeAs(written);

        ListOutcome export = list(r(2).withComplete(true));

        assertThat(
                        export instanceof ListOutcome.Unavailable failed
                                ? failed.cause().toString()
                                : "")
                .as("the reason why the export of %d keys fails", written.size())
                .isEmpty();
        assertThat(((ListOutcome.Page) export).entries()).hasSameSizeAs(written);
        assertThat(((ListOutcome.Page) export).unheard()).isNotEmpty();
    }
}
