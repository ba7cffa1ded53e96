package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * P1 for a file whose nodes mostly start empty. A write is only on n1 and n2. Then n2 loses its
 * disk, and the file renames n1 to n4. Even if n2 and n4 meet first, they wait for n3, whose ring
 * still has n1.
 */
@Execution(ExecutionMode.CONCURRENT)
class EmptyNodesCannotReplaceAMemberTest {

    private static final Key MILK = key("milk");

    private final Story story = Story.ofNodes(3).spares(1).productionTimes().start();

    @ParameterizedTest(name = "the nodes start in the order {0}, {1}, {2}")
    @CsvSource({"1, 2, 3", "1, 3, 2", "2, 1, 3", "2, 3, 1", "3, 1, 2", "3, 2, 1"})
    void theMemberWithTheWriteStaysInTheRing(int first, int second, int last) {
        story.kill(N3);
        story.put(N2, MILK, w(2, STRICT));
        List.of(N1, N2).forEach(story::kill);
        story.deleteFolder(N2);

        for (int node : List.of(first, second, last)) {
            story.giveFile(node, nodesFile(N2, N3, N4).withCarts());
            story.startNewcomer(node);
            story.waitFor(seconds(2));
        }
        story.waitFor(seconds(10));

        assertThat(story.node(N3).ring().nodes()).containsExactly(id(N1), id(N2), id(N3));
        assertThat(story.get(N3, MILK, r(2, STRICT))).isUnavailable();
    }

    /** n1 cannot tell its unfinished first start from a lost disk, so only n2 may have a write. */
    @Test
    void aMemberThatDiesDuringTheFirstStartIsReplacedAfterItWasPutBack() {
        Story first = Story.ofNodes(3).spares(1).notStarted();
        first.decideFates((to, request) ->
                to == N2 && request instanceof Request.TreeHashes
                        ? RequestFate.LOST
                        : RequestFate.SENT);
        first.startAll();
        first.waitUntil(() -> first.hasCaughtUp(N2), seconds(10));
        first.waitFor(seconds(2));
        first.restartAllWithMembers(N1, N3, N4);
        first.decideFates((_, _) -> RequestFate.SENT);
        first.waitFor(seconds(30));

        assertThat(first.node(N1).status().problems().toString())
                .contains("put [n2] back into nodes.json");
        first.restartAllWithMembers(N1, N2, N3, N4);
        first.waitFor(seconds(10));
        first.restartAllWithMembers(N1, N3, N4);
        first.waitFor(seconds(10));

        assertThat(first.node(N1).ring().nodes()).containsExactly(id(N1), id(N3), id(N4));
        assertThat(first.isSettled(N1, N3, N4)).isTrue();
    }
}
