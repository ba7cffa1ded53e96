package dev.minidynamo.simulation.promises.lostdisk;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryClient;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.Function;

/** P5 and P13. Empty nodes do not take the silence of a member for the first start of a cluster. */
@Execution(ExecutionMode.CONCURRENT)
class EmptyNodesWaitForAllMembersTest {

    private static final Key MILK = key("milk");

    /** The requests that need a cluster. Each gives its outcome as text. */
    enum Kind {
        SLOPPY_READ(client -> client.get(MILK, r(2))),
        STRICT_READ(client -> client.get(MILK, r(2, STRICT))),
        STRICT_WRITE(client -> client.put(MILK, text("2 l"), w(2, STRICT))),
        CONDITIONAL_WRITE(
                client -> client.writeIf(MILK, text("2 l"), WriteCondition.ABSENT, w(2, STRICT))),
        LIST(client -> client.list(10, r(2)));

        private final Function<StoryClient, PendingAnswer<?>> request;

        Kind(Function<StoryClient, PendingAnswer<?>> request) {
            this.request = request;
        }

        Object sendTo(Story story, int node) {
            return story.waitForAnswer(request.apply(story.clientOf(node)), seconds(2));
        }
    }

    private static Story twoOfThreeNewNodes() {
        Story story = Story.ofNodes(3).productionTimes().notStarted();
        story.startAndWait(N1);
        story.startAndWait(N2);
        story.waitFor(seconds(5));
        return story;
    }

    @ParameterizedTest
    @EnumSource
    void twoEmptyNodesRefuseWhatTheThirdMayKnowBetter(Kind kind) {
        Story story = Story.ofNodes(3).withJoin().productionTimes().start();
        story.put(N1, MILK, "1 l", w(3));
        List.of(N1, N2, N3).forEach(story::kill);
        for (int node : List.of(N2, N3)) {
            story.deleteFolder(node);
            story.startAndWait(node);
        }
        story.waitFor(minutes(5));

        assertThat(kind.sendTo(story, N2))
                .isInstanceOfAny(
                        ReadOutcome.Unavailable.class,
                        WriteOutcome.Rejected.class,
                        ListOutcome.Unavailable.class)
                .asString()
                .contains("n1 has not answered yet, and may hold data", "start it");
        assertThat(story.node(N3).status().problems())
                .extracting(NodeProblem::text)
                .containsExactly(
                        "n1 has not answered yet, and may hold data; start it if it is stopped, or"
                            + " else check the network; give it an empty folder only if its data is"
                            + " lost.");

        story.startAndWait(N1);
        story.waitUntil(story::isSettled, seconds(30));
        assertThat(story.get(N2, MILK, r(2, STRICT))).hasValues("1 l");
    }

    @Test
    void twoNodesOfANewClusterReturnWhatTheyHaveStored() {
        Story story = twoOfThreeNewNodes();

        story.put(N1, MILK, "1 l", w(2));
        story.put(N1, cart("ann"), "tea", w(2));
        story.delete(N2, key("gone"), w(2));
        story.restart(N1);
        story.restart(N2);
        story.waitFor(seconds(5));

        assertThat(story.get(N2, MILK, r(2))).hasValues("1 l");
        assertThat(story.get(N2, cart("ann"), r(2))).hasValues("tea");
        assertThat(story.get(N1, key("gone"), r(2))).isMissing();
        assertThat(story.get(N2, MILK, r(2, STRICT))).isUnavailable();
        assertThat(story.node(N1).hints().status().count()).isEqualTo(2);

        story.startAndWait(N3);
        story.waitUntil(story::isSettled, seconds(30));
        assertThat(story.get(N3, MILK, r(3, STRICT))).hasValues("1 l");
    }

    @ParameterizedTest
    @EnumSource
    void aRequestJustAfterTheLastStartWaitsForTheCluster(Kind kind) {
        for (int node : List.of(N1, N2, N3)) {
            Story story = twoOfThreeNewNodes();
            story.startAndWait(N3);

            assertThat(kind.sendTo(story, node))
                    .isInstanceOfAny(
                            ReadOutcome.NotFound.class,
                            WriteOutcome.Written.class,
                            ListOutcome.Page.class);
        }
    }

    @Test
    void aWriteToTheFirstNodeWaitsUntilItHasNoticedTheOthers() {
        Story story = Story.ofNodes(3).productionTimes().notStarted();
        story.startAndWait(N1);
        story.waitFor(seconds(5.1));
        story.startAndWait(N2);

        assertThat(story.tryPut(N1, MILK, w(2))).isWritten();
    }

    @Test
    void aRunningClusterRefusesAtOnce() {
        Story story = Story.ofNodes(3).productionTimes().start();
        List.of(N2, N3).forEach(story::kill);
        story.waitFor(seconds(3));
        long before = story.now();

        assertThat(story.get(N1, MILK, r(2))).isUnavailable();
        assertThat(story.now() - before).isLessThan(millis(100));
    }

    /** With N=1, no other node owns the keys of n1. With zones, two members can be as separate. */
    @Test
    void aMemberThatSharesNoPartitionIsAwaitedToo() {
        Story story = Story.ofNodes(3).n(1).r(1).w(1).notStarted();
        story.startAndWait(N1);
        story.startAndWait(N2);

        assertThat(story.happens(() -> story.hasCaughtUp(N1) || story.hasCaughtUp(N2), minutes(1)))
                .isFalse();
    }

    /** The new nodes learn the id of n1, but not its ring, so n1 refuses their heartbeats. */
    @Test
    void theIdAloneIsNoAnswer() {
        Story story = Story.ofNodes(1).spares(2).withJoin().n(1).r(1).w(1).start();
        RequestFate replyIsLost =
                RequestFate.answeredWith(_ -> new Reply.Failed(Reply.Failure.BROKEN, ""));
        story.decideFates((to, request) ->
                !(request instanceof Request.ShareRing)
                        ? RequestFate.SENT
                        : to == N1 ? replyIsLost : RequestFate.LOST);
        story.restartAllWithMembers(N1, N2, N3);
        story.waitFor(seconds(20));

        assertThat(story.node(N2).catchUp().clusterIdentity().id()).isNotNull();
        assertThat(story.hasCaughtUp(N2)).isFalse();
    }

    @Test
    void aMemberThatRunsWithAnotherFileIsNotCalledSilent() {
        Story story = Story.ofNodes(3).spares(1).notStarted();
        story.giveFile(N3, nodesFile(N1, N2, N3, N4).withCarts());
        List.of(N1, N2, N3).forEach(story::startAndWait);
        story.waitFor(seconds(20));

        assertThat(story.node(N1).status().problems().toString())
                .contains("not accepted by n3", "the same nodes.json")
                .doesNotContain("start it");
    }

    @Test
    void theSilentMemberCannotBeRemovedAsDead() {
        Story story = Story.ofNodes(4).notStarted();
        List.of(N1, N2, N3).forEach(story::startAndWait);
        story.waitFor(seconds(5));

        assertThat(story.objectionTo(N2, removingDead(N4))).contains("the cluster has no ring yet");
    }
}
