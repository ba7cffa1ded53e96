package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("nodes.json changes from n=3 to n=2")
class RequestsGoOnWithFewerReplicasTest {

    private static final int KEYS = 4;
    private static final List<Integer> ALL = List.of(N1, N2, N3);

    private final Story story = Story.ofNodes(3).start();

    @Test
    @DisplayName(
            "Strict requests do not wait until the former owners have handed over their copies")
    void strictRequestsSucceedBeforeTheHandOverHasEnded() {
        for (int key = 0; key < KEYS; key++) {
            story.put(N1, key(key), w(3, STRICT));
        }
        story.restartWith(List.of(N1, N2), nodesFile(ALL).n(2));
        story.waitFor(seconds(8));
        story.restartWith(List.of(N3), nodesFile(ALL).n(2));
        story.waitUntil(this::allHaveTheNewRing, seconds(30));

        assertThat(story.get(N1, key(0), r(2, STRICT))).isFound();
        story.put(N2, key(1), w(2, STRICT));
        assertThat(copiesToHandOver()).isPositive();
        story.waitUntil(() -> copiesToHandOver() == 0, seconds(30));
    }

    private boolean allHaveTheNewRing() {
        return story.nodes().stream()
                .map(story::node)
                .allMatch(node -> node != null && node.ring().members().config().n() == 2);
    }

    private long copiesToHandOver() {
        return story.nodes().stream()
                .map(story::node)
                .map(Node::antiEntropy)
                .mapToLong(antiEntropy -> antiEntropy.status().strays())
                .sum();
    }
}
