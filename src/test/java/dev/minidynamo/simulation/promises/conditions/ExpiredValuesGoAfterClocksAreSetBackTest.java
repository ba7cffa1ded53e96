package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The clocks were a year ahead for a moment, and are right again. A value that is written later
 * without a condition expires and is removed as usual. The same must hold for a value that is
 * written with a condition.
 */
@DisplayName("P9, P18: expired values give their space back after the clocks were set back")
class ExpiredValuesGoAfterClocksAreSetBackTest {

    private static final Key SESSION = key("session");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionThatHasExpiredIsRemoved(boolean withCondition) {
        Story story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(days(365));
        story.startAll();
        story.waitFor(seconds(6));
        story.put(N1, key("other"), w(2));
        story.moveAllClocks(-days(365));
        story.waitFor(seconds(3));

        ValueToWrite session = expiring(text("Ann"), seconds(1));
        assertThat(
                        story.waitForAnswer(
                                withCondition
                                        ? story.clientOf(N1)
                                                .writeIf(SESSION, session, ABSENT, w(2, STRICT))
                                        : story.clientOf(N1).put(SESSION, session, w(2, STRICT)),
                                seconds(2)))
                .isWritten();
        story.waitFor(5 * GRACE);

        assertThat(story.holds(N1, SESSION)).as("n1 still holds the expired value").isFalse();
    }
}
