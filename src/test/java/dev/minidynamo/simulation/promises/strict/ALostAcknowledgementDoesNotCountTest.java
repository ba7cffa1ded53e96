package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FaultKind;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/**
 * P5. The first owner acknowledges a strict write, loses it, and catches up before the slow disk of
 * the second owner has it. The third owner never gets it. So only one owner holds the write.
 */
class ALostAcknowledgementDoesNotCountTest {

    private static final Key KEY = key(0);

    private final Story story = Story.ofNodes(4).withoutAntiEntropy().start();
    private final List<Integer> order = story.preferenceList(KEY);

    @ParameterizedTest(name = "{0}, coordinated from place {1} of the preference list")
    @CsvSource({"WIPE, 1", "WIPE, 3", "OLD_BACKUP, 1", "OLD_BACKUP, 3", "MANUAL_BACKUP, 1"})
    void anAcknowledgementThatWasLostDoesNotCount(FaultKind loss, int place) {
        int coordinator = order.get(place);
        story.waitFor(seconds(1));
        story.put(coordinator, KEY, w(3, STRICT));
        story.cut(coordinator, order.get(2));
        story.disk(order.get(1)).setSyncMillis(seconds(2));
        switch (loss) {
            case WIPE ->
                    story.after(millis(200), () -> story.restartWithEmptyDisk(order.getFirst()));
            case OLD_BACKUP -> story.snapshotNowAndRestoreAfter(order.getFirst(), millis(200));
            default -> story.backUpNowAndRestoreAfter(order.getFirst(), millis(200));
        }

        List<WriteOutcome> outcomes = new ArrayList<>();
        ValueToWrite value = bytes(1);
        OperationOptions options = OperationOptions.of(2, STRICT, seconds(5));
        story.clientOf(coordinator).put(KEY, value, options, outcomes::add);
        story.happens(() -> !outcomes.isEmpty(), seconds(6));

        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        WriteOutcome.Indeterminate.class,
                        outcome -> assertThat(outcome.acks()).isEqualTo(1));
    }
}
