package dev.minidynamo.store.membership.catchup;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.state.RingFile;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

@DisplayName(
        "What a node owns since a change of the ring counts once it has been compared (P1, P5)")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class PendingPartitionsTest {

    private static final int KEYS = 300;

    private final Story story = Story.ofNodes(4).asInProduction().seed(5).start();
    private long epoch;

    /** A key that the first node owns on the ring of three nodes only. */
    private String gained = "";

    /** One that it owns on both rings. */
    private String kept = "";

    @BeforeEach
    void fourNodesOfWhichOneIsTakenOut() {

        for (int i = 0; i < KEYS; i++) {
            write("key-" + i, story.copies().value(minutes(1), 20));
            if (story.firstRing().preferenceList(key("key-" + i)).isOwner(id(N1))) {
                kept = "key-" + i;
            } else {
                gained = "key-" + i;
            }
        }
        story.waitFor(seconds(2));
        useRingOf(3);
    }

    private void write(String key, Cell cell) {
        story.copies().plantOnOwners(key(key), cell);
    }

    /** Ends all nodes; the next to start are on a ring of the first nodes. */
    private void useRingOf(int nodes) {
        story.nodes().forEach(story::kill);
        Membership ring = nextRing(nodes, SimClusterSpec.DEFAULT_VNODES);
        for (int node = 0; node < nodes; node++) {
            story.giveFile(node, nodesFile(story.nodes().subList(0, nodes)));
            try {
                new RingFile(story.disk(node)).write(ring);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    private Membership nextRing(int nodes, int vnodes) {
        List<ClusterConfig.Member> members =
                IntStream.range(0, nodes).mapToObj(SimClusterSpec::member).toList();
        return new Membership(
                ++epoch, new ClusterConfig("sim", members, vnodes, 3, 2, 2), null, false);
    }

    private void start(int... nodes) {
        IntStream.of(nodes).forEach(node -> story.startAndWait(node));
    }

    private boolean answers(String key) {
        return story.node(N1).catchUp().readEligibility(key(key)) == ReadEligibility.YES;
    }

    private int outstanding(int node) {
        return story.node(node).antiEntropy().status().partitionsToSynchronise();
    }

    private boolean allIsCompared(int nodes) {
        return IntStream.range(0, nodes)
                .allMatch(node -> story.hasCaughtUp(node) && outstanding(node) == 0);
    }

    @Test
    void aGainedPartitionIsAnsweredOnceItHasBeenComparedWithEnoughOwners() {
        start(N1, N2);
        story.waitFor(seconds(20));
        assertThat(story.hasCaughtUp(N1)).isTrue();
        assertThat(story.node(N1).antiEntropy().status().notSynchronisedBecause()).isEmpty();
        assertThat(story.node(N1).store().damage().leaves().isEmpty()).isTrue();
        assertThat(answers(kept)).isTrue();
        assertThat(answers(gained)).isFalse();
        assertThat(outstanding(N1)).isBetween(1, Ring.PARTITIONS / 2);
        start(N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        assertThat(answers(gained)).isTrue();
        assertThat(story.copies().countAt(N1)).isEqualTo(KEYS);
    }

    @Test
    void anUnfinishedComparisonSurvivesARestartAndAFinishedOneIsNotRepeated() {
        start(N1, N2);
        story.waitFor(seconds(10));
        story.kill(N1);
        start(N1);
        story.waitFor(seconds(10));
        assertThat(answers(gained)).isFalse();
        start(N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        story.waitFor(seconds(2));
        story.nodes().forEach(story::kill);
        start(N1);
        assertThat(outstanding(N1)).isZero();
    }

    @Test
    @DisplayName("P5: a partition that was lost and is owned again has to be compared anew")
    void aPartitionThatWasGivenUpAndRegainedIsComparedAgain() {
        start(N1, N2, N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        story.waitFor(seconds(2));
        useRingOf(4);
        start(N1, N2, N3, N4);
        story.waitUntil(story::allHaveCaughtUp, seconds(30));
        Cell later = story.copies().value(0, 20);
        write(gained, later);
        story.waitFor(seconds(1));
        useRingOf(3);
        start(N1, N2);
        story.waitFor(seconds(10));
        assertThat(answers(gained)).isFalse();
        assertThat(answers(kept)).isTrue();
        start(N3);
        story.waitUntil(() -> answers(gained), seconds(10));
        assertThat(story.copies().at(N1, key(gained))).isEqualTo(later);
    }

    @Test
    @DisplayName("P5: what a second change takes away while the first is written down is noted too")
    void aChangeDuringTheNoteOfTheOneBeforeIsNotedToo() {
        start(N1, N2, N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        story.waitFor(seconds(2));
        for (int vnodes : new int[] {SimClusterSpec.DEFAULT_VNODES, 5}) {
            Ring before = new Ring(story.node(N1).ring());
            story.node(N1).ring().replaceWith(new Ring(nextRing(4, vnodes)));
            story.node(N1).antiEntropy().ringChanged();
            story.node(N1).catchUp().ringChanged(before, false);
        }
        story.waitFor(seconds(1));
        assertThat(story.node(N1).store().files().completePartitions().known().stream())
                .isNotEmpty()
                .allMatch(p -> story.node(N1).ring().preferenceList(p).isOwner(id(N1)));
    }

    @Test
    void whatIsWrittenMeanwhileSpreadsAndIsKept() {
        start(N1, N2);
        Cell later = story.copies().value(minutes(1), 20);
        story.plant(N1, key(gained), later);
        story.waitFor(minutes(1));
        assertThat(story.copies().at(N2, key(gained))).isEqualTo(later);
        assertThat(answers(gained)).isFalse();
        start(N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        story.waitFor(seconds(2));
        assertThat(story.copies().at(N3, key(gained))).isEqualTo(later);
    }

    @Test
    void aReturningNodeCatchesUpAndKeepsItsKeysWhileANewOwnerLacksThem() {
        String last = "last";
        while (story.firstRing().preferenceList(Ring.partitionOf(token(last))).isOwner(id(N1))) {
            last += "+";
        }
        story.startAndWait(N2);
        story.copies().backdateFolder(N2, days(11));
        story.copies().plantAndKill(N2, key(last), story.copies().value(days(20), 20));
        start(N1, N2, N3);
        story.waitUntil(() -> allIsCompared(3), seconds(30));
        assertThat(story.copies().isLiveAt(N2, key(last))).isTrue();
        assertThat(story.copies().isLiveAt(N1, key(last))).isTrue();
    }

    private static long token(String key) {
        return key(key).token();
    }

    @Test
    @DisplayName("P11: a node whose note of what is complete is damaged compares everything")
    void aDamagedNoteLeavesEverythingToBeCompared() {
        start(N1, N2, N3);
        story.waitUntil(() -> allIsCompared(3), seconds(10));
        story.waitFor(seconds(2));
        story.kill(N1);
        story.disk(N1).file("kv/complete").flipBit(99);
        start(N1);
        assertThat(outstanding(N1)).isEqualTo(Ring.PARTITIONS);
        assertThat(story.node(N1).store().status().start().notes())
                .anySatisfy(note -> assertThat(note).contains("kv/complete"));
        story.waitUntil(() -> allIsCompared(3), seconds(10));
    }
}
