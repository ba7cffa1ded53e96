package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** When a node says that it is ready, on which a rolling restart relies. */
@Execution(ExecutionMode.CONCURRENT)
class AReadyNodeCanServeTest {

    private static final Key MILK = key("milk");

    private static String obstacle(Story story, int node) {
        return story.node(node).status().notReadyBecause();
    }

    private static void awaitReady(Story story, int node) {
        story.waitUntil(() -> story.isUp(node) && obstacle(story, node).isEmpty(), seconds(20));
    }

    private static void staysNotReady(Story story, int node, long millis) {
        story.waitUntil(() -> story.isUp(node), seconds(5));
        assertThat(story.happens(() -> obstacle(story, node).isEmpty(), millis)).isFalse();
    }

    private static Story readyCluster() {
        Story story = Story.ofNodes(3).productionTimes().start();
        story.put(N1, MILK, "1 l", w(3));
        story.nodes().forEach(node -> awaitReady(story, node));
        return story;
    }

    @Test
    void theNodesOfANewClusterAreReadyOnlyWhenAllHaveStarted() {
        Story story = Story.ofNodes(3).productionTimes().notStarted();
        story.startAndWait(N1);
        staysNotReady(story, N1, seconds(20));
        story.startAndWait(N2);
        staysNotReady(story, N1, seconds(20));
        assertThat(obstacle(story, N2)).contains("n3 has not answered yet", "start it");

        story.startAndWait(N3);
        awaitReady(story, N1);
        story.put(N1, MILK, "1 l", w(2, STRICT));
    }

    @Test
    void aStalledPeerDoesNotExcuseAnEmptyNode() {
        Story story = readyCluster();
        story.pauseFor(N1, minutes(1));
        story.restartWithEmptyDisk(N3);

        staysNotReady(story, N3, seconds(30));
        assertThat(obstacle(story, N3)).contains("n1");

        story.resume(N1);
        awaitReady(story, N3);
        story.kill(N2);
        assertThat(story.get(N1, MILK, r(2, STRICT))).hasValues("1 l");
    }

    /** Returns a cluster that N4 waits to join, and in which no keys can be copied. */
    private static Story clusterWithNewcomer() {
        Story story = Story.ofNodes(3).spares(1).startWithKeys(50);
        story.decideFates((_, request) ->
                request instanceof Request.TreeHashes ? RequestFate.LOST : RequestFate.SENT);
        story.startNewcomer(N4);
        story.waitUntil(() -> story.isUp(N4) && story.hasCaughtUp(N4), seconds(20));
        return story;
    }

    private static void admitNewcomer(Story story) {
        story.changeRing(
                N1,
                members ->
                        members.with(
                                story.ringOf(N1, N2, N3, N4).members().config().member(id(N4))));
        story.waitUntil(() -> story.node(N4).gossip().isMember(), seconds(5));
    }

    private static void isReadyOnlyWithItsKeys(Story story) {
        staysNotReady(story, N4, seconds(10));
        assertThat(obstacle(story, N4)).contains("lacks some of its keys");

        story.decideFates((_, _) -> RequestFate.SENT);
        awaitReady(story, N4);
    }

    @Test
    void aJoiningNodeIsReadyWhenItHasItsKeys() {
        Story story = clusterWithNewcomer();
        admitNewcomer(story);

        isReadyOnlyWithItsKeys(story);
    }

    @Test
    void aRestartDoesNotExcuseAJoiningNode() {
        Story story = clusterWithNewcomer();
        admitNewcomer(story);
        story.restart(N4);

        isReadyOnlyWithItsKeys(story);
    }

    @Test
    void anOutageBeforeTheJoinDoesNotExcuseAJoiningNode() {
        Story story = clusterWithNewcomer();
        story.cut(List.of(N4), List.of(N1, N2, N3));
        story.waitFor(seconds(5));
        String _ = obstacle(story, N4); // as a probe does
        story.healNetwork();
        story.waitFor(seconds(5));
        admitNewcomer(story);

        isReadyOnlyWithItsKeys(story);
    }

    @Test
    void theLastNodeIsReadyWithACurrentFolder() {
        Story story = readyCluster();
        story.nodes().forEach(story::kill);
        story.startAndWait(N1);

        awaitReady(story, N1);
        assertThat(story.get(N1, MILK, r(1))).hasValues("1 l");
    }

    @Test
    void aNodeThatTurnsOutToBeOutdatedIsNoLongerReady() {
        Story story = readyCluster();
        FolderCopy old = story.snapshot(N3);
        story.put(N1, MILK, "2 l", w(3));
        story.waitFor(seconds(2));
        story.cut(List.of(N3), List.of(N1, N2));
        story.restore(N3, old);
        awaitReady(story, N3);

        story.healNetwork();
        story.waitUntil(() -> obstacle(story, N3).contains("outdated"), seconds(5));
        awaitReady(story, N3);
        assertThat(story.versionAt(N3, MILK)).isEqualTo(story.versionAt(N1, MILK));
    }

    @Test
    void aRestartedNodeWaitsForThePeersThatHaveItsOldAddress() {
        Story story = readyCluster();
        story.decideFates((to, _) -> to == N3 ? RequestFate.LOST : RequestFate.SENT);
        story.kill(N3);
        story.waitFor(seconds(5));
        story.startAndWait(N3);

        staysNotReady(story, N3, seconds(30));
        assertThat(obstacle(story, N3))
                .isEqualTo("The node is not yet counted as up by n1 and n2.");

        story.decideFates((_, _) -> RequestFate.SENT);
        awaitReady(story, N3);
        story.kill(N2);
        story.put(N1, MILK, "2 l", w(2, STRICT));
    }

    @Test
    void aNodeWaitsForRReadersWhileAllMembersAreUp() {
        Story story = readyCluster();
        story.decideFates((_, request) -> request.isGossip() ? RequestFate.SENT : RequestFate.LOST);
        story.join(N2, N1);
        story.restartWithEmptyDisk(N2);
        story.restartWithEmptyDisk(N3);
        story.waitFor(seconds(5));
        story.restart(N1);

        staysNotReady(story, N1, seconds(5));
        assertThat(obstacle(story, N1)).contains("Fewer than R nodes");

        story.decideFates((_, _) -> RequestFate.SENT);
        awaitReady(story, N1);
    }

    @Test
    void aReadyNodeStaysReadyWhileItsPeersRestart() {
        Story story = readyCluster();
        story.killFor(N2, seconds(5));
        story.restartWithEmptyDisk(N3);

        assertThat(story.happens(() -> !obstacle(story, N1).isEmpty(), seconds(20))).isFalse();
    }

    @Test
    void aPeerWithAnotherRingKeepsNoNodeWaiting() {
        Story story = readyCluster();
        // n1 sees the ring of n3, which never learns that of n1.
        RequestFate unanswered =
                RequestFate.answeredWith(_ -> new Reply.Failed(Reply.Failure.TIMEOUT, ""));
        story.decideFates((to, request) -> {
            if (request instanceof Request.ShareRing) {
                return to == N1 ? unanswered : RequestFate.LOST;
            }
            return RequestFate.SENT;
        });
        story.kill(N2);
        story.giveFile(N3, nodesFile(N1, N2, N3).n(2));
        story.restartWithEmptyDisk(N3);
        story.waitFor(seconds(5));
        story.restart(N1);

        awaitReady(story, N1);
    }

    @Test
    void aPeerInAnotherClustersFolderKeepsNoNodeWaiting() {
        Story story = readyCluster();
        story.machine(N3).runInFolder(Story.ofNodes(3).seed(99).start().snapshot(N3));
        story.restart(N1);

        story.waitFor(seconds(5));
        awaitReady(story, N1);
        story.machine(N3).returnToOwnFolder();
        awaitReady(story, N3);
    }
}
