package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;

import dev.minidynamo.simulation.story.Story;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * n4 dies while the ring changes to include it. When it agreed to join, it had already told the
 * leader of the change which release it runs.
 */
@DisplayName("P18: a newcomer that dies during its join blocks no conditional write")
class ADeadNewcomerBlocksNoConditionTest {

    @Test
    void theOtherThreeNodesGoOn() {
        Story story = Story.ofNodes(3).spares(1).start();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.beginRingChange(N1, joining(N4));
        story.waitUntil(() -> story.node(N1).ring().contains(id(N4)), seconds(5));
        story.kill(N4);
        story.waitFor(seconds(30));
        story.put(N2, key("seat"), w(2, STRICT));
        story.delete(N2, key("seat"), w(2, STRICT));

        assertThat(
                        story.waitForAnswer(
                                story.clientOf(N2)
                                        .writeIf(key("seat"), text("Ann"), ABSENT, w(2, STRICT)),
                                seconds(2)))
                .isWritten();
    }
}
