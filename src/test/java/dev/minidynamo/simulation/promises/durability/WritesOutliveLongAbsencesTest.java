package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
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

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** P1. The nodes that hold a write are away for longer than the grace of tombstones. */
@Execution(ExecutionMode.CONCURRENT)
class WritesOutliveLongAbsencesTest {

    @ParameterizedTest(name = "the fallback is back {0} ms after the owner")
    @ValueSource(ints = {-2_000, 0, 10_000})
    @DisplayName("P1: what one owner and a fallback took outlives the absence of both")
    void aWriteOnAnOwnerAndAFallbackSurvivesALongOutageOfBoth(int later) {
        Story story = Story.ofNodes(4).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        List<Integer> holders = List.of(order.get(0), order.get(3));
        List<Integer> others = order.subList(1, 3);
        story.cut(holders, others);
        story.waitFor(seconds(3));
        story.put(holders.getFirst(), key, w(2));
        long away = GRACE + 3_000;
        story.killFor(holders.getFirst(), away);
        story.killFor(holders.getLast(), away + later);
        story.reconnect(holders, others);
        story.waitUntil(
                () ->
                        order.stream().allMatch(i -> story.isUp(i))
                                && story.isSettled(N1, N2, N3, N4),
                minutes(1));
        for (int at : order) {
            assertThat(story.get(at, key, r(2, STRICT))).isFound();
        }
    }

    /**
     * An owner and a fallback store a write. The owner loses its disk, and the fallback is away for
     * longer than the grace. It returns with the last copy, and must keep it.
     */
    @Test
    void aFallbackThatReturnsWithTheLastCopyKeepsIt() {
        Story story = Story.ofNodes(4).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int owner = order.get(0);
        int fallback = order.get(3);
        story.cut(order.subList(1, 3), List.of(owner, fallback));
        story.waitFor(seconds(4));
        story.put(owner, key, w(2));
        story.killFor(fallback, seconds(30));
        story.killFor(owner, seconds(1));
        story.loseDisk(owner);
        story.healNetwork();
        story.waitFor(minutes(1));

        assertThat(story.get(owner, key, r(3))).isFound();
    }

    /**
     * An owner and a fallback acknowledge a write with W=2 during a split, and are then down for
     * longer than the grace. No disk is lost, nobody is removed, nothing is deleted. While the
     * owner catches up, it refuses reads. If the fallback took that for "nobody holds it", it would
     * drop its hint. Then the owner would find that nobody else holds the value, and delete it.
     */
    @ParameterizedTest(name = "the owner returns {0} ms later, and has missed {1} writes")
    @CsvSource({"15000, 1500", "0, 1500"})
    @Tag("slow")
    void aFallbackKeepsItsHintWhileTheOwnerCatchesUp(long laterMillis, int missed) {
        Story story = Story.ofNodes(4).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int owner = order.get(0);
        int fallback = order.get(3);
        List<Integer> others = order.subList(1, 3);
        story.cut(others, List.of(owner, fallback));
        story.waitFor(seconds(4));
        story.put(owner, key, w(2));
        story.killFor(fallback, seconds(40));
        story.killFor(owner, seconds(40) + laterMillis);
        story.healNetwork();
        story.waitFor(seconds(3));
        for (int i = 1, written = 0; written < missed; i++) {
            if (story.preferenceList(key(i))
                    .subList(0, 3)
                    .containsAll(List.of(owner, others.get(0), others.get(1)))) {
                story.put(others.getFirst(), key(i), w(2));
                written++;
            }
        }
        for (int other : others) { // so that catching up takes a while, as with much data
            story.slowLink(other, owner, millis(150));
        }
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), minutes(10));
        story.waitFor(seconds(5));
        assertThat(story.get(others.getFirst(), key, r(3))).isFound();
    }
}
