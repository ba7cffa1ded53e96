package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.extensions.conditions.WriteCondition;

import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * Tests the counter of read repairs, from which the event "repaired 1 stale replica" and its metric
 * are derived.
 */
class OnlyStaleReplicasCountAsRepairedTest {

    private static long repairs(Story story) {
        return story.nodes().stream()
                .mapToLong(node -> story.node(node).coordinator().status().repairs())
                .sum();
    }

    @Test
    void aBookingThatOvertakesTheWinnersWriteRepairsNothing() {
        Story story = Story.ofNodes(3).start();
        story.slowLink(N1, N3, millis(100));
        for (int node : List.of(N1, N3)) {
            story.waitForAnswer(
                    story.clientOf(node)
                            .writeIf(
                                    key("seat"),
                                    text("guest " + node),
                                    WriteCondition.ABSENT,
                                    w(2, QuorumMode.STRICT)),
                    seconds(10));
        }

        assertThat(repairs(story)).isZero();
    }

    @Test
    void aStrictReadCountsOnlyTheReplicaThatHasReportedAnOldCopy() {
        Story story = Story.ofNodes(3).start();
        story.pauseHints(N1);
        story.cut(List.of(N1, N3), List.of(N2));
        story.put(N1, key("seat"), "Ann", w(2));
        story.waitFor(millis(350));
        story.healNetwork();
        story.slowLink(N2, N3, millis(100));

        story.get(N2, key("seat"), r(2, QuorumMode.STRICT));

        assertThat(repairs(story)).isOne();
    }
}
