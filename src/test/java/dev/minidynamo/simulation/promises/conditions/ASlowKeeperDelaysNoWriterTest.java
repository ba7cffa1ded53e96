package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/** The links of the key's first owner are slow, but its replies take less than 250 ms. */
@DisplayName("P12: a conditional write does not wait for a slow owner if the others respond")
class ASlowKeeperDelaysNoWriterTest {

    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));

    private final Story story = Story.ofNodes(3).start();
    private final int keeper = story.preferenceList(SEAT).get(0);
    private final int second = story.preferenceList(SEAT).get(1);
    private final int third = story.preferenceList(SEAT).get(2);
    private int values;

    private PendingAnswer<WriteOutcome> write() {
        return story.clientOf(second).writeIf(SEAT, text("value " + values++), PRESENT, USUAL);
    }

    private void slowTheKeeper(int delayMillis) {
        story.put(second, SEAT, "free", w(3, STRICT));
        story.slowLink(keeper, second, delayMillis);
        story.slowLink(keeper, third, delayMillis);
        story.waitFor(seconds(5));
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 120})
    void aClientWithoutRivalsNoticesNothing(int delayMillis) {
        slowTheKeeper(delayMillis);
        story.waitForAnswer(write(), seconds(3));

        long began = story.now();
        for (int i = 0; i < 10; i++) {
            assertThat(story.waitForAnswer(write(), seconds(3))).isWritten();
        }

        assertThat((story.now() - began) / 10).as("ms for each write").isLessThan(delayMillis);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 120})
    void twentyWritersOfOneNodeSucceed(int delayMillis) {
        slowTheKeeper(delayMillis);

        List<PendingAnswer<WriteOutcome>> writes =
                IntStream.range(0, 20).mapToObj(_ -> write()).toList();
        story.waitFor(seconds(3));

        assertThat(
                        writes.stream()
                                .filter(write -> write.answer() instanceof WriteOutcome.Rejected)
                                .count())
                .as("writes that got 503")
                .isZero();
    }
}
