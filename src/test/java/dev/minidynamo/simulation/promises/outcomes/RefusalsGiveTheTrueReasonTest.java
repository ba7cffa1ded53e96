package dev.minidynamo.simulation.promises.outcomes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A node says truly why it refuses a strict write, and for which node it waits. */
class RefusalsGiveTheTrueReasonTest {
    private final Story story = Story.ofNodes(3).start();

    private String whyRefused() {
        WriteOutcome outcome = story.tryPut(N1, key(0), w(2, STRICT));
        return CauseText.of(outcome, id(N1));
    }

    @Test
    void replicasAreFirstSilentAndThenOutOfReach() {
        story.cut(N1, N2);
        story.cut(N1, N3);
        assertThat(whyRefused()).contains("n2 and n3 did not answer within");

        story.waitFor(seconds(3));
        assertThat(whyRefused()).contains("n1 cannot reach n2 and n3.");
    }

    @Test
    void aNodeWithoutDataMayNotAnswerAndNamesTheNodeThatItNeeds() {
        story.killFor(N2, millis(100));
        story.loseDisk(N2);
        story.killFor(N3, seconds(10));
        story.waitFor(seconds(5));

        assertThat(whyRefused())
                .contains("n2 has refused: the node does not know yet", "n1 cannot reach n3.");
        assertThat(waitsFor(N2)).containsExactly(id(N3));
        assertThat(waitsFor(N1)).isEmpty();

        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));
        assertThat(waitsFor(N2)).isEmpty();
    }

    private List<NodeId> waitsFor(int node) {
        return story.node(node).antiEntropy().status().waitsFor();
    }
}
