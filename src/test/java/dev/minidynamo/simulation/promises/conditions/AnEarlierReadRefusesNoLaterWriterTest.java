package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.Test;

/**
 * Unlike in {@link WritersTakeTurnsTest}, the first writer's condition is still true when that
 * writer reads the key.
 */
class AnEarlierReadRefusesNoLaterWriterTest {

    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));

    @Test
    void aWriterWithTheCurrentTagSucceeds() {
        Story story = Story.ofNodes(3).start();
        int keeper = story.preferenceList(SEAT).get(0);
        int near = story.preferenceList(SEAT).get(1);
        int far = story.preferenceList(SEAT).get(2);
        Version free = story.put(keeper, SEAT, "free", w(3, STRICT)).version();
        story.delayMessages(keeper, far, 60);
        story.delayMessages(near, far, 60);
        story.clientOf(far).writeIf(SEAT, text("Ann"), matching(free), USUAL);
        story.waitFor(5);
        Version newer = story.put(keeper, SEAT, "newer", USUAL).version();

        PendingAnswer<WriteOutcome> later =
                story.clientOf(far).writeIf(SEAT, text("Bob"), matching(newer), USUAL);

        assertThat(story.waitForAnswer(later, seconds(3))).isWritten();
    }
}
