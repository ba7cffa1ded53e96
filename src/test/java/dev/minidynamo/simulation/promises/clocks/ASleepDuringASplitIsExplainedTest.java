package dev.minidynamo.simulation.promises.clocks;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** P8. A node that is cut off cannot tell a sleep of all nodes from a jump of its own clock. */
@Execution(ExecutionMode.CONCURRENT)
class ASleepDuringASplitIsExplainedTest {

    private static final Key MILK = key("milk");

    private final Story story = Story.ofNodes(3).productionTimes().start();

    @BeforeEach
    void sleepDuringASplit() {
        story.cut(List.of(N1), List.of(N2, N3));
        story.waitFor(seconds(5));
        story.moveAllClocks(hours(1));
        story.waitFor(seconds(4));

        assertThat(story.tryPut(N1, MILK, w(1)))
                .isInstanceOfSatisfying(
                        WriteOutcome.Rejected.class,
                        rejected ->
                                assertThat(CauseText.of(rejected, new NodeId("n1")))
                                        .contains("end the split or restart this node"));
    }

    @Test
    void theEndOfTheSplitHelps() {
        story.healNetwork();
        story.waitFor(seconds(3));

        assertThat(story.tryPut(N1, MILK, w(1))).isWritten();
    }

    @Test
    void aRestartHelps() {
        story.restart(N1);
        story.waitFor(seconds(11));

        assertThat(story.tryPut(N1, MILK, w(1))).isWritten();
    }
}
