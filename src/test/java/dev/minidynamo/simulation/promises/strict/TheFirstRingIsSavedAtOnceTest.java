package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P5. Empty nodes without a saved ring take any nodes.json for a new cluster. So they must save the
 * first ring as soon as one member can acknowledge strict writes.
 */
class TheFirstRingIsSavedAtOnceTest {

    @ParameterizedTest(name = "node {0} is silent")
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aSilentMemberDoesNotDelayTheFirstRing(int silent) {
        Story story = Story.ofNodes(5).notStarted();
        story.startAll();
        List<SimNode> others =
                story.cluster().nodes.stream().filter(node -> node.index != silent).toList();
        story.waitUntil(() -> others.stream().anyMatch(this::answers), seconds(10));
        assertThat(others).noneMatch(this::hasSavedRing);

        others.forEach(other -> story.cut(other.index, silent));
        story.waitUntil(() -> others.stream().allMatch(this::hasSavedRing), millis(600));
    }

    private boolean answers(SimNode node) {
        return node.node() != null
                && node.node().catchUp().readEligibility() == ReadEligibility.YES;
    }

    private boolean hasSavedRing(SimNode node) {
        return node.node().ring().members().epoch() >= 0;
    }
}
