package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** P3. A request succeeds if its coordinator can reach enough healthy nodes for the quorum. */
@Execution(ExecutionMode.CONCURRENT)
class AQuorumIsEnoughTest {

    @Test
    @DisplayName("P3: a strict read with R=W=2 needs no more than two of three nodes")
    void aStrictReadNeedsNoMoreThanItsQuorum() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        Key key = key(0);
        story.put(N1, key, w(2, STRICT));
        story.killFor(N3, seconds(100));
        story.waitFor(seconds(5));
        assertThat(story.get(N2, key, r(2, STRICT))).isFound();
    }

    @Test
    @DisplayName("P3: a strict read of all replicas is served though they differ")
    void aStrictReadOfAllReplicasIsServedThoughTheyDiffer() {
        Story story = Story.ofNodes(3).r(3).w(1).withoutAntiEntropy().start();
        story.nodes().forEach(story::pauseHints);
        story.cut(N1, N3);
        story.put(N1, key(0), w(1));
        story.reconnect(N1, N3);
        story.waitFor(seconds(3));
        assertThat(story.get(N3, key(0), r(3, STRICT))).isFound();
    }

    @Test
    @DisplayName("P3: a fallback that does not answer has another one in its place")
    void aFallbackThatDoesNotAnswerHasAnotherInItsPlace() {
        Story story = Story.ofNodes(5).r(3).w(3).start();
        List<Integer> order = story.preferenceList(key(0));
        story.killFor(order.get(0), seconds(100));
        story.disk(order.get(3)).setSyncMillis(hours(1));
        story.waitFor(seconds(3));
        story.put(order.get(1), key(0), w(3));
    }

    @Test
    @DisplayName("P3: a fallback that is overdue is asked only after one that is not")
    void aFallbackThatIsOverdueIsAskedLast() {
        Story story = Story.ofNodes(5).r(3).w(3).start();
        List<Integer> order = story.preferenceList(key(0));
        NodeId overdue = id(order.get(3));
        story.killFor(order.get(0), seconds(100));
        story.waitFor(seconds(3));
        story.cut(order.get(1), order.get(3));
        story.waitUntil(
                () -> livenessAt(story, order.get(1), overdue) == Liveness.SUSPECT, seconds(3));
        WriteOutcome outcome = story.tryPut(order.get(1), key(0), w(3));
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        WriteOutcome.Written.class,
                        written ->
                                assertThat(written.replicas())
                                        .extracting(ReplicaAnswer::node)
                                        .doesNotContain(overdue));
    }

    private static Liveness livenessAt(Story story, int at, NodeId peer) {
        return story.node(at).status().failureDetector().peers().stream()
                .filter(status -> status.id().equals(peer))
                .map(FailureDetectorStatus.Peer::liveness)
                .findFirst()
                .orElseThrow();
    }

    /**
     * n3 is dead. n1 restarts, and its network comes up a little later than its process. From then
     * on n1 and n2 are up and connected, so strict requests must succeed.
     */
    @ParameterizedTest(name = "the network is {0} ms late")
    @ValueSource(ints = {2_000, 4_000})
    void twoConnectedOwnersServeStrictRequests(int lateMillis) {
        Story story = Story.ofNodes(3).start();
        Key key = key(0);
        story.put(N1, key, w(2, STRICT));
        story.kill(N3);
        story.waitFor(seconds(3));

        story.cut(N1, N2);
        story.killFor(N1, millis(100));
        story.waitFor(lateMillis);
        story.reconnect(N1, N2);
        story.waitFor(minutes(2));

        assertThat(story.get(N2, key, r(2, STRICT)))
                .as("after two minutes; n1 is %s", story.node(N1).catchUp().readEligibility())
                .isFound();
    }
}
