package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/** P1. Healthy nodes restart with a {@code nodes.json} that lists more members, or too few. */
@Execution(ExecutionMode.CONCURRENT)
class AnotherNodesFileLosesNoWriteTest {

    /**
     * P1, without any failure. nodes.json grows, and all nodes are restarted together. The new
     * nodes have no log to replay, so they are up first, and acknowledge writes on the ring of
     * their file. They must join with these writes.
     */
    @ParameterizedTest(name = "{0} nodes; the old ones need {1} ms")
    @CsvSource({"5, 15000", "7, 5000"})
    @Tag("slow")
    void newNodesThatStartFirstJoinWithTheirWrites(int nodes, int startMillis) {
        Story story = Story.ofNodes(3).spares(nodes - 3).start();
        story.put(N1, key(1_000), w(2));
        List.of(N1, N2, N3).forEach(old -> story.killFor(old, startMillis));
        story.restartAllWithMembers(IntStream.range(0, nodes).toArray());
        story.waitFor(startMillis - seconds(1.5));

        List<Key> acknowledged =
                IntStream.range(0, 20)
                        .mapToObj(StoryTerms::key)
                        .filter(key -> story.tryPut(N4, key, w(2)) instanceof WriteOutcome.Written)
                        .toList();
        story.waitFor(minutes(2));

        List<Key> lost =
                acknowledged.stream()
                        .filter(key ->
                                story.get(N1, key, r(3, STRICT)) instanceof ReadOutcome.NotFound)
                        .toList();
        List<?> ring = story.node(N1).ring().nodes();
        assertThat(lost.size())
                .as("404 of %d acknowledged; the ring is %s", acknowledged.size(), ring)
                .isZero();
        assertThat(ring).hasSize(nodes);
    }

    /**
     * Six nodes are stopped, and three of them start with a file that lists only them. This is what
     * the command for a whole cluster does after {@code --nodes=6} and an edit of the default file.
     */
    @Test
    void aFileWithHalfOfTheMembersHidesNoKey() {
        Story story = Story.ofNodes(6).start();
        List<Key> keys = keys(0, 200);
        keys.forEach(key -> story.put(N1, key, w(3, STRICT)));

        story.restartAllWithMembers(N1, N2, N3);
        story.waitFor(seconds(30));

        assertThat(keys)
                .filteredOn(key -> story.get(N1, key, r(2, STRICT)) instanceof ReadOutcome.NotFound)
                .isEmpty();
        assertThat(story.node(N1).status().problems())
                .extracting(NodeProblem::text)
                .anyMatch(text -> text.contains("would remove [n4, n5, n6] with data"));

        story.restartAllWithMembers(N1, N2, N3, N4, N5, N6);
        story.waitFor(seconds(10));
        assertThat(keys)
                .allMatch(key -> story.get(N1, key, r(3, STRICT)) instanceof ReadOutcome.Value);
        assertThat(story.node(N1).status().problems()).isEmpty();
    }

    @Test
    void oneNodeCannotRemoveFourThatAnswer() {
        Story story = fiveNodes();
        List<Key> keys = keys(0, 100);
        keys.forEach(key -> story.put(N1, key, w(3, STRICT)));

        story.restartWith(List.of(N4), nodesFile(N4).n(1).r(1).w(1));
        story.waitFor(seconds(10));
        List<Integer> all = List.of(N1, N2, N3, N4, N5);
        story.restartWith(all, nodesFile(all));
        story.waitFor(minutes(1));

        long missing =
                keys.stream()
                        .map(key -> story.get(N4, key, r(1, STRICT)))
                        .filter(read -> read instanceof ReadOutcome.NotFound)
                        .count();
        assertThat(missing)
                .as("keys with 404; n1 has the ring %s", story.node(N1).ring().nodes())
                .isZero();
    }

    private static Story fiveNodes() {
        Story story = Story.ofNodes(5).start();
        return story;
    }

    @Test
    void oneNodeCannotRemoveFourThatHaveNotStartedYet() {
        Story story = fiveNodes();
        List.of(N1, N2, N3, N5).forEach(node -> story.killFor(node, seconds(100)));
        story.restartWith(List.of(N4), nodesFile(N4).n(1).r(1).w(1));
        story.waitFor(seconds(20));

        NodeStatus status = story.node(N4).status();
        assertThat(story.node(N4).ring().nodes()).hasSize(5);
        assertThat(status.nodesFileRefusal())
                .startsWith(
                        "nodes.json is refused, because it would remove [n1, n2, n3, n5] with data")
                .contains("--nodes=5", "start an empty node under its name", "\"nodes remove\"");
        assertThat(status.events()).extracting(NodeEvent::text).contains(status.nodesFileRefusal());
    }

    @Test
    void aFileRemovesTwoMembersNeitherWhileTheyRunNorWhenTheyAreDown() {
        Story story = fiveNodes();
        story.restartWith(List.of(N1, N2, N3), nodesFile(N1, N2, N3));
        story.waitFor(seconds(20));
        assertThat(story.node(N1).ring().nodes()).hasSize(5);
        assertThat(story.node(N1).status().nodesFileRefusal())
                .contains("[n4, n5] with data that only they may hold");

        story.killFor(N4, seconds(100));
        story.killFor(N5, seconds(100));
        story.waitFor(seconds(30));
        assertThat(story.node(N1).ring().nodes()).hasSize(5);
        assertThat(story.node(N1).status().nodesFileRefusal())
                .contains("\"nodes remove n4 n5 --dead\"");

        story.changeRing(N1, removingDead(N4, N5));
        assertThat(story.node(N1).status().nodesFileRefusal()).isEmpty();
    }

    @Test
    void aMemberThatAnswersIsNotRemovedAsDead() {
        Story story = fiveNodes();
        story.kill(N5);

        assertThat(story.objectionTo(N2, removingDead(N4, N5))).startsWith("n4 still answers");

        story.kill(N4);
        story.changeRing(N2, removingDead(N4, N5));
    }

    @Test
    void aMemberThatOnlyTheLeaderCannotReachIsNotRemovedAsDead() {
        Story story = fiveNodes();
        story.cut(N1, N4);
        story.waitFor(seconds(5));

        assertThat(story.objectionTo(N1, removingDead(N4))).startsWith("n4 still answers");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void anEmptyNodeThatHasFoundedAClusterOfItsOwnCannotPushTheOthersOut(int node) {
        Story story = fiveNodes();
        List<Integer> others =
                IntStream.range(0, 5).filter(other -> other != node).boxed().toList();
        others.forEach(other -> story.cut(node, other));
        story.restartWith(List.of(node), nodesFile(node).n(1).r(1).w(1));
        story.loseDisk(node);
        story.waitFor(seconds(5));
        assertThat(story.node(node).ring().members().epoch()).isZero();

        story.healNetwork();
        story.waitFor(seconds(5));
        assertThat(others).allMatch(each -> story.node(each).ring().nodes().size() == 5);
        assertThat(story.node(node).status().problems())
                .anyMatch(problem -> problem.subject().equals(NodeProblem.CLUSTER));
    }
}
