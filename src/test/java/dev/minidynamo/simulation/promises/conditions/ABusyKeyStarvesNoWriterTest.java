package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The recipe for sessions. One client renews a session through n1, one request after the other. The
 * logout goes through n3, which is a few milliseconds further away. All nodes are healthy.
 */
@DisplayName("P18: a writer gets its turn although another node keeps writing the key")
class ABusyKeyStarvesNoWriterTest {

    private static final Key SESSION = key("session");
    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));

    private final Story story = Story.ofNodes(3).asInProduction().start();
    private int renewals;
    private boolean renewing = true;

    private void keepRenewing() {
        if (renewing) {
            story.clientOf(N1)
                    .writeIf(
                            SESSION,
                            text("renewal " + renewals++),
                            PRESENT,
                            USUAL,
                            outcome -> {
                                renewing &= !(outcome instanceof WriteOutcome.ConditionFailed);
                                keepRenewing();
                            });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10})
    void aLogoutSucceedsWhileTheSessionIsRenewed(int delayMillis) {
        story.put(N1, SESSION, "Ann", w(3, STRICT));
        story.slowLink(N3, N1, delayMillis);
        story.slowLink(N3, N2, delayMillis);
        keepRenewing();
        story.waitFor(100);

        WriteOutcome logout =
                story.waitForAnswer(
                        story.clientOf(N3).writeIf(SESSION, null, PRESENT, USUAL), seconds(3));
        renewing = false;

        assertThat(logout).isWritten();
    }
}
