package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.Supplier;

/** P1. Two clusters have the same {@code nodes.json}, and an operator mixes up their folders. */
@Execution(ExecutionMode.CONCURRENT)
class ClustersStayApartTest {

    private static final Key ANN = key("user/ann");
    private static final Key BOB = key("user/bob");
    private static final Key JUNK = key("junk");

    private final Story story = Story.ofNodes(3).spares(1).start();

    /** Returns a folder of a cluster that has just overwritten ann, deleted bob, and added junk. */
    private FolderCopy foreignFolder(int node, boolean withHints) {
        Story other = Story.ofNodes(3).seed(99).start();
        other.waitFor(story.now());
        if (withHints) {
            other.pauseHints(node);
            other.kill(N2);
        }
        other.put(node, ANN, "test", w(2));
        other.delete(node, BOB, w(2));
        other.put(node, JUNK, "test", w(2));
        other.waitFor(seconds(1));
        story.waitFor(other.now() - story.now());
        return other.snapshot(node);
    }

    private static ClusterId idOf(Story story, int node) {
        return story.node(node).catchUp().clusterIdentity().id();
    }

    private static ClusterId savedIdOf(Story story, int node) {
        ClusterClaim saved = story.node(node).store().files().clusterId().claim();
        return saved == null ? null : saved.id();
    }

    private static String problemsOf(Node node) {
        return node.status().problems().toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {N1, N2, N3})
    void aNodeInTheWrongFolderLeavesNoTrace(int wrong) {
        int right = (wrong + 1) % 3;
        story.put(N1, ANN, "Ann", w(3));
        story.put(N1, BOB, "Bob", w(3));
        story.machine(wrong).runInFolder(foreignFolder(wrong, /* withHints= */ false));
        story.waitFor(seconds(15));

        assertThat(story.node(right).failureDetector().isUp(id(wrong))).isFalse();
        assertThat(problemsOf(story.node(right)))
                .contains("another cluster than that of " + id(wrong));
        assertThat(story.tryPut(right, key("all"), w(3))).isRejected();
        story.put(right, key("meanwhile"), "new", w(2));

        story.machine(wrong).returnToOwnFolder();
        story.waitUntil(() -> story.holds(wrong, key("meanwhile")), seconds(10));
        story.waitFor(seconds(5));
        assertThat(story.get(N1, ANN, r(3))).hasValues("Ann");
        assertThat(story.get(N1, BOB, r(3))).hasValues("Bob");
        assertThat(story.get(N1, JUNK, r(3))).isMissing();
        assertThat(story.node(right).status().problems()).isEmpty();
    }

    @Test
    void theRingOfAnotherClusterDoesNotSpread() {
        Story other = Story.ofNodes(3).spares(1).seed(99).start();
        other.moveToMembers(N1, N2, N3, N4);
        other.waitUntil(other::isSettled, seconds(30));

        story.machine(N3).runInFolder(other.snapshot(N3));
        story.waitFor(seconds(20));

        assertThat(story.node(N1).ring().nodes()).hasSize(3);
        assertThat(story.node(N1).status().problems())
                .extracting(NodeProblem::subject)
                .containsExactly(NodeProblem.CLUSTER);
    }

    @Test
    void anEmptyNodeDoesNotFollowASingleNodeInTheWrongFolder() {
        story.kill(N1);
        story.machine(N3).runInFolder(foreignFolder(N3, /* withHints= */ true));
        story.restartWithEmptyDisk(N2);
        story.waitFor(seconds(10));

        assertThat(idOf(story, N2)).isNull();
        assertThat(story.holds(N2, JUNK)).isFalse();
    }

    @Test
    void aShortSlipDoesNotMarkAnEmptyNode() {
        ClusterId real = idOf(story, N1);
        story.put(N1, ANN, "Ann", w(3));
        story.kill(N1);
        story.machine(N3).runInFolder(foreignFolder(N3, /* withHints= */ false));
        story.join(N2, N1, N3);
        story.restartWithEmptyDisk(N2);
        story.waitFor(seconds(10));
        assertThat(idOf(story, N2)).isNotNull().isNotEqualTo(real);

        story.machine(N3).returnToOwnFolder();
        story.startAndWait(N1);
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));

        assertThat(savedIdOf(story, N2)).isEqualTo(real);
        assertThat(story.get(N2, ANN, r(3))).hasValues("Ann");
        assertThat(story.get(N2, JUNK, r(3))).isMissing();
    }

    @Test
    void anEmptyNodeDoesNotCarryTheHintsOfAnotherClusterAlong() {
        story.mayBreak("I2", "n2 stores what the other cluster has written");
        story.kill(N1);
        story.machine(N3).runInFolder(foreignFolder(N3, /* withHints= */ true));
        story.join(N2, N1, N3);
        story.restartWithEmptyDisk(N2);
        story.waitUntil(() -> story.holds(N2, JUNK), seconds(10));
        story.waitFor(seconds(1));

        story.machine(N3).returnToOwnFolder();
        story.startAndWait(N1);
        story.restart(N2);
        story.waitFor(seconds(30));

        assertThat(story.holds(N1, JUNK) || story.holds(N3, JUNK)).isFalse();
        assertThat(problemsOf(story.node(N2))).contains("another cluster than that of n1 and n3");
    }

    /** What another cluster can have that an empty node would take over, besides data. */
    enum Difference {
        REMOVAL(() -> {
            Story other = Story.ofNodes(3).seed(99).start();
            other.delete(N1, JUNK, w(3));
            other.waitUntil(() -> other.node(N3).horizon().own().removed() > 0, minutes(5));
            return other;
        }),
        QUORUMS(() -> Story.ofNodes(3).r(1).w(1).seed(99).start()),
        MEMBERS(() -> {
            Story other = Story.ofNodes(3).spares(1).seed(99).start();
            other.moveToMembers(N1, N2, N3, N4);
            other.waitUntil(other::isSettled, seconds(30));
            return other;
        });

        private final Supplier<Story> cluster;

        Difference(Supplier<Story> cluster) {
            this.cluster = cluster;
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEmptyNodeCarriesNothingFromOneClusterToTheOther(Difference difference) {
        if (difference == Difference.QUORUMS) {
            story.mayBreak(
                    "P5", "n2 has the quorums of the other cluster, to which it now belongs");
        }
        Story other = difference.cluster.get();
        other.waitFor(seconds(2));
        story.waitFor(other.now() - story.now());
        story.put(N1, ANN, "Ann", w(3));
        Membership ring = story.node(N1).ring().members();
        story.kill(N1);
        story.machine(N3).runInFolder(other.snapshot(N3));
        story.join(N2, N1, N3);
        story.restartWithEmptyDisk(N2);
        story.waitFor(seconds(5));

        story.machine(N3).returnToOwnFolder();
        story.startAndWait(N1);
        story.waitFor(seconds(20));

        assertThat(story.node(N1).ring().members()).isEqualTo(ring);
        assertThat(story.node(N1).horizon().own().removed()).isZero();
        assertThat(story.get(N1, ANN, r(2, STRICT))).hasValues("Ann");
        assertThat(problemsOf(story.node(N2))).contains("belongs to another cluster");
    }

    @Test
    void theRemovalsOfAnotherClusterAreIgnored() {
        Story other = Difference.REMOVAL.cluster.get();
        story.waitFor(other.now() - story.now());

        story.machine(N3).runInFolder(other.snapshot(N3));
        story.waitFor(seconds(10));

        assertThat(story.node(N1).horizon().doubtedRemoval()).isZero();
        assertThat(story.node(N1).horizon().highest().removed()).isZero();
    }

    @Test
    void theProblemEndsWhenTheWrongNodeIsStopped() {
        story.kill(N3);
        story.machine(N3).runInFolder(foreignFolder(N3, /* withHints= */ false));
        story.waitUntil(() -> problemsOf(story.node(N1)).contains("another cluster"), seconds(5));

        story.machine(N3).returnToOwnFolder();

        story.waitUntil(() -> story.node(N1).status().problems().isEmpty(), seconds(5));
    }

    @Test
    void anEmptyNodeBetweenTwoClustersJoinsNeither() {
        story.machine(N3).runInFolder(foreignFolder(N3, /* withHints= */ true));
        story.delayMessages(N1, N2, 300); // The wrong node answers first.
        story.restartWithEmptyDisk(N2);
        story.waitFor(seconds(10));

        assertThat(idOf(story, N2)).isNull();
        assertThat(story.holds(N2, JUNK)).isFalse();
        assertThat(problemsOf(story.node(N2))).contains("cannot tell to which cluster it belongs");
        story.tryPut(N2, ANN, w(2));
        assertThat(story.holds(N1, ANN)).isFalse();

        story.machine(N3).returnToOwnFolder();
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(20));
    }

    /** The wrong node has answered and is gone. That is no proof that the real one is empty. */
    @Test
    void theAnswerOfAWrongNodeFoundsNoCluster() {
        story.put(N1, ANN, "Ann", w(3));
        FolderCopy foreign = foreignFolder(N3, /* withHints= */ false);
        story.kill(N3);
        story.machine(N3).runInFolder(foreign);
        story.decideFates((_, request) ->
                request instanceof Request.Ping ? RequestFate.SENT : RequestFate.LOST);
        story.restartWithEmptyDisk(N1);
        story.restartWithEmptyDisk(N2);
        story.waitFor(seconds(3));
        story.machine(N3).returnToOwnFolder();
        story.waitFor(seconds(20));

        assertThat(savedIdOf(story, N1)).isNull();
    }

    // ---- nodes that must not be refused

    @Test
    void aNodeThatJoinsGetsTheId() {
        story.moveToMembers(N1, N2, N3, N4);
        story.waitUntil(story::isSettled, seconds(30));

        assertThat(savedIdOf(story, N4)).isNotNull().isEqualTo(savedIdOf(story, N1));
    }

    @ParameterizedTest(name = "the backups of the first {0} nodes have no id")
    @ValueSource(ints = {0, 1, 3})
    void backupsRestoreOneCluster(int withoutId) {
        story.put(N1, ANN, "Ann", w(3));
        ClusterId before = idOf(story, N1);
        for (int node : List.of(N1, N2, N3)) {
            FolderCopy backup = story.backUp(node);
            if (node < withoutId) {
                backup.files().remove(ClusterIdFile.NAME);
            }
            story.restore(node, backup);
        }
        story.waitUntil(() -> story.isSettled(N1, N2, N3), seconds(60));
        story.waitFor(seconds(1));

        assertThat(List.of(savedIdOf(story, N2), savedIdOf(story, N3)))
                .containsOnly(savedIdOf(story, N1));
        assertThat(savedIdOf(story, N1).family() == before.family()).isEqualTo(withoutId < 3);
        assertThat(story.get(N2, ANN, r(3, STRICT))).hasValues("Ann");
    }

    @Test
    void backupsWithoutAnIdDoNotFollowOneCopy() {
        for (int node : List.of(N1, N2, N3)) {
            FolderCopy backup = story.backUp(node);
            if (node != N3) {
                backup.files().remove(ClusterIdFile.NAME);
            }
            story.restore(node, backup);
        }
        story.waitFor(seconds(20));

        assertThat(story.node(N1).status().problems().toString())
                .contains("has no cluster id", "with an empty one")
                .doesNotContain("--join");
    }

    /** The founder's message with its first id is still on its way when it draws a second one. */
    @Test
    void aLateMessageOfALostFounderLeavesOneId() {
        for (long lost = 0; lost < seconds(2); lost += 50) {
            Story first = Story.ofNodes(2).n(2).notStarted();
            first.slowLink(N1, N2, 300);
            first.startAll();
            first.waitFor(lost);
            first.restartWithEmptyDisk(N1);
            first.waitUntil(first::isSettled, seconds(30));

            assertThat(savedIdOf(first, N2)).isEqualTo(savedIdOf(first, N1));
            first.end();
        }
    }

    @Test
    void theFounderMayLoseItsDiskAtAnyMomentOfTheFirstStart() {
        for (int events = 0; ; events += 3) {
            Story first = Story.ofNodes(3).notStarted();
            first.startAll();
            for (int i = 0; i < events; i++) {
                first.waitForOneEvent();
            }
            boolean wasFounded = first.now() > seconds(1);
            first.restartWithEmptyDisk(N1);
            first.waitUntil(first::isSettled, seconds(10));

            assertThat(List.of(savedIdOf(first, N2), savedIdOf(first, N3)))
                    .containsOnly(savedIdOf(first, N1));
            first.end();
            if (wasFounded) {
                return;
            }
        }
    }
}
