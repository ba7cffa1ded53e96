package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("A leaving node serves its clients until its drain is over")
@Execution(ExecutionMode.CONCURRENT)
class ALeavingNodeDrainsTest {

    @Test
    void itStaysAMemberAfterItHasHandedOverItsData() {
        Story story = Story.ofNodes(4).drain(seconds(12)).start();

        story.changeRing(N1, leaving(N4));
        story.waitFor(seconds(11));

        assertThat(story.node(N4).catchUp().copiesToHandOver()).isZero();
        assertThat(story.node(N1).ring().members().leaving()).isEqualTo(id(N4));
        story.put(N4, key("milk"), w(2, STRICT));
        assertThat(story.get(N4, key("milk"), r(2, STRICT))).isFound();

        story.waitUntil(() -> !story.node(N1).ring().contains(id(N4)), seconds(5));
    }
}
