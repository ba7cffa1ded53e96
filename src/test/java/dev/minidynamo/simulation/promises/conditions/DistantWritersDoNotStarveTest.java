package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/**
 * All nodes are healthy, and a client keeps writing through the keeper, which is the key's first
 * owner and hands out the turns.
 */
@DisplayName("P18: a distant node gets its turn, and a client that retries promptly succeeds")
class DistantWritersDoNotStarveTest {

    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));
    private static final OperationOptions PATIENT = OperationOptions.of(2, STRICT, seconds(7));

    private final Story story = Story.ofNodes(3).start();
    private final int keeper = story.preferenceList(SEAT).get(0);
    private final int near = story.preferenceList(SEAT).get(1);
    private final int far = story.preferenceList(SEAT).get(2);
    private int values;
    private boolean busy = true;

    private void keepWriting(int node, OperationOptions options) {
        if (busy) {
            story.clientOf(node)
                    .writeIf(
                            SEAT,
                            text("value " + values++),
                            PRESENT,
                            options,
                            _ -> keepWriting(node, options));
        }
    }

    private String write(int node, WriteCondition condition, OperationOptions options) {
        WriteOutcome outcome =
                story.waitForAnswer(
                        story.clientOf(node)
                                .writeIf(SEAT, text("value " + values++), condition, options),
                        options.timeoutMillis() + seconds(1));
        return outcome.getClass().getSimpleName();
    }

    /**
     * With a delay of 80 ms, a write of the distant node takes 1.4 s. The other writers wait for
     * that write for up to half of their own timeout.
     */
    @ParameterizedTest
    @CsvSource({"50, 2", "80, 5"})
    void aNodeKeepsItsTurnIfTheTimeoutsOfAllWritersAllowForItsWrite(
            int delayMillis, int timeoutSeconds) {
        story.put(keeper, SEAT, "free", w(3, STRICT));
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(5));
        story.slowLink(far, keeper, delayMillis);
        story.slowLink(far, near, delayMillis);
        OperationOptions ofRivals = OperationOptions.of(2, STRICT, seconds(timeoutSeconds));
        keepWriting(keeper, ofRivals);
        keepWriting(near, ofRivals);

        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            outcomes.add(write(far, PRESENT, PATIENT));
        }
        busy = false;

        assertThat(outcomes).containsOnly("Written");
    }

    /** The others wait for their turn for four seconds at most, however long their timeout is. */
    @ParameterizedTest
    @CsvSource({"150, Written", "400, Rejected"})
    void aLongTimeoutDoesNotHelpANodeThatIsTooFarAway(int delayMillis, String outcome) {
        story.put(keeper, SEAT, "free", w(3, STRICT));
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(5));
        story.slowLink(far, keeper, delayMillis);
        story.slowLink(far, near, delayMillis);
        OperationOptions options = OperationOptions.of(2, STRICT, seconds(15));
        keepWriting(keeper, options);

        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            outcomes.add(write(far, PRESENT, options));
        }
        busy = false;

        assertThat(outcomes).containsOnly(outcome);
    }

    /**
     * A node keeps its turn for 10 ms after a 412, and the retry needs two round trips. A slower
     * client is still served, but its condition is false each time.
     */
    @ParameterizedTest
    @CsvSource({"2, true", "50, false"})
    void onlyAPromptClientCanReplaceTheVersionThatItHasRead(int roundTripMillis, boolean succeeds) {
        story.put(keeper, SEAT, "free", w(3, STRICT));
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(1));
        keepWriting(keeper, USUAL);

        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            Version read = story.get(near, SEAT, USUAL).newest().version();
            story.waitFor(roundTripMillis);
            outcomes.add(write(near, matching(read), USUAL));
            story.waitFor(roundTripMillis);
        }
        busy = false;

        assertThat(outcomes).isSubsetOf("Written", "ConditionFailed");
        assertThat(outcomes.contains("Written")).isEqualTo(succeeds);
    }
}
