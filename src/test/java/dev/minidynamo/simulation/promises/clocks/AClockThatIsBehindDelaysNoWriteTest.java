package dev.minidynamo.simulation.promises.clocks;

import static dev.minidynamo.simulation.story.StoryTerms.*;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * P8. The versions of a node whose clock is behind follow the majority's time, and so does the
 * upper bound for versions that the node keeps in its clock file.
 */
@Execution(ExecutionMode.CONCURRENT)
class AClockThatIsBehindDelaysNoWriteTest {

    /** The first case has a correct clock, for comparison. */
    @ParameterizedTest(name = "{0} s behind, a sync takes {1} ms")
    @CsvSource({"0, 100", "5, 1", "5, 20", "5, 100"})
    void writesDoNotWaitForTheClockFile(int secondsBehind, int syncMillis) {
        Story story = Story.ofNodes(3).asInProduction().start();
        story.moveClock(N1, -seconds(secondsBehind));
        story.disk(N1).setSyncMillis(syncMillis);
        story.waitFor(seconds(20));

        for (int i = 0; i < 10; i++) {
            long start = story.now();
            story.put(N1, key(i), OperationOptions.of(2, QuorumMode.SLOPPY, seconds(2)));

            assertThat(story.now() - start).as("milliseconds").isLessThan(10);
            story.waitFor(700);
        }
    }
}
