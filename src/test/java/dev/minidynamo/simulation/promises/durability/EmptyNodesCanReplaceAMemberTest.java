package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.FolderContents;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * The exception of P1 for a file whose nodes mostly start empty. A write is only on n1 and n2. Then
 * n2 loses its disk, and the file renames n1 to n4.
 *
 * <p>If n2 and n4 meet before n3 is up, they see the first start of a cluster, and agree on the
 * ring of the file. That ring has the same epoch as the ring of n3, so the fingerprints decide
 * between them, and nobody votes. With these names, the ring of the file wins.
 */
@Execution(ExecutionMode.CONCURRENT)
class EmptyNodesCanReplaceAMemberTest {

    private static final Key ON_ALL = key("bread");
    private static final Key ON_TWO = key("milk");

    private final Story story = Story.ofNodes(3).spares(1).productionTimes().start();

    @ParameterizedTest(name = "the nodes start in the order {0}, {1}, {2}")
    @CsvSource({"1, 2, 3", "1, 3, 2", "2, 1, 3", "2, 3, 1", "3, 1, 2", "3, 2, 1"})
    void noWriteIsDestroyed(int first, int second, int last) {
        story.put(N1, ON_ALL, w(3));
        story.kill(N3);
        story.put(N2, ON_TWO, w(2, STRICT));
        List.of(N1, N2).forEach(story::kill);
        story.deleteFolder(N2);

        for (int node : List.of(first, second, last)) {
            story.giveFile(node, nodesFile(N2, N3, N4).withCarts());
            story.startNewcomer(node);
            story.waitFor(seconds(2));
        }
        story.waitFor(seconds(10));

        assertThat(story.node(N3).ring().contains(id(N4))).as("replaced").isEqualTo(last == N3);
        assertThat(story.holds(N3, ON_ALL)).isTrue();
        assertThat(FolderContents.of(List.of(story.disk(N1)))).containsKey(ON_TWO);
    }
}
