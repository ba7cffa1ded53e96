package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

import java.util.List;

/** P9 and P12. One node is full and another one is slow, and enough others answer at once. */
class AFullOwnerMakesNobodyWaitInVainTest {

    private static final Key MILK = key("milk");

    private static void fill(Story story, int node) {
        story.fillDisk(node);
        for (int i = 0; i < 500 && !story.node(node).store().isFull(); i++) {
            story.tryPut(node, key("filler" + i), bytes(2_000), w(2));
        }
        assertThat(story.node(node).store().isFull()).isTrue();
        story.waitFor(seconds(1));
    }

    private static void slowDown(Story story, int slow) {
        story.nodes().stream()
                .filter(node -> node != slow)
                .forEach(node -> story.slowLink(node, slow, millis(300)));
        story.waitFor(seconds(5));
    }

    /**
     * A cluster of three has no fallbacks, so two owners store each acknowledged write. Any two
     * owners therefore include one that has the write, even if one of them is full.
     */
    @Test
    void inAClusterOfThreeAnyTwoOwnersDecide() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, MILK, "1 l", w(3));
        fill(story, N2);
        slowDown(story, N3);
        long began = story.now();

        assertThat(story.get(N1, MILK, r(2))).hasValues("1 l");

        assertThat(story.now() - began).as("the milliseconds of the read").isLessThan(100);
    }

    @Test
    void inAClusterOfThreeAnyTwoOwnersDecideAList() {
        Story story = Story.ofNodes(3).start();
        story.put(N1, MILK, "1 l", w(3));
        fill(story, N2);
        slowDown(story, N3);
        long began = story.now();

        assertThat(story.list(N1, StoryRange.ofPrefix("milk"), 10, r(2)).entries()).hasSize(1);

        assertThat(story.now() - began).as("the milliseconds of the list").isLessThan(100);
    }

    @Test
    void inAClusterOfThreeAFullOwnerDoesNotDecideAlone() {
        Story story = Story.ofNodes(3).start();
        fill(story, N2);
        story.put(N1, MILK, bytes(2_000), w(2));
        assertThat(story.holds(N2, MILK)).isFalse();

        assertThat(story.get(N2, MILK, r(1)).values()).hasSize(1);
    }

    /** P9 allows a read to wait only if it needs the answer of the full owner. */
    @Test
    void twoOwnersWithRoomDecideThatAKeyIsMissing() {
        Story story = Story.ofNodes(5).start();
        List<Integer> order = story.preferenceList(MILK);
        fill(story, order.get(2));
        slowDown(story, order.getLast());
        long began = story.now();

        assertThat(story.get(order.getFirst(), MILK, r(2))).isMissing();

        assertThat(story.now() - began).as("the milliseconds of the read").isLessThan(100);
    }
}
