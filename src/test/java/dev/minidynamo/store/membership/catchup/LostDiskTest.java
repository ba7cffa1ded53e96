package dev.minidynamo.store.membership.catchup;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.AntiEntropyTraffic;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

@DisplayName("A node without data synchronises before it serves, but for a first start (P3, P13)")
@Execution(ExecutionMode.CONCURRENT)
class LostDiskTest {

    private static final long OLD = minutes(1);

    @ParameterizedTest
    @CsvSource({"1,1,1", "2,2,1", "2,2,2", "3,3,1", "3,3,2", "3,3,3", "5,3,2", "5,5,3", "7,3,2"})
    void aFreshClusterIsReadyWithinASecond(int size, int n, int w) {
        Story story = Story.ofNodes(size).n(n).r(1).w(w).asInProduction().notStarted();
        story.nodes().forEach(story::startAndWait);
        story.waitUntil(story::allHaveCaughtUp, millis(900));
    }

    @Test
    void aPeerCanBeRemovedDuringAComparison() {
        AntiEntropyTraffic traffic = new AntiEntropyTraffic();
        Story story = Story.ofNodes(4).asInProduction().builtBy(traffic).startWithKeys(50);
        story.kill(N1);
        story.loseDisk(N1);
        story.waitFor(seconds(3));
        story.startAndWait(N1);
        traffic.reset();
        story.waitUntil(() -> traffic.messages() > 5, seconds(5));
        Membership withoutN2 = story.node(N3).ring().members().without(id(N2));
        for (int node : List.of(N1, N3, N4)) {
            story.node(node).handler().handle(id(N3), new Request.ShareRing(withoutN2), _ -> {});
        }
        story.waitUntil(
                () ->
                        story.hasCaughtUp(N1)
                                && story.node(N1).ring().nodes().size() == 3
                                && story.node(N1).catchUp().pendingPartitions() == 0,
                seconds(10));
        assertThat(story.copies().countAt(N1)).isEqualTo(50);
    }

    @Test
    void aFreshNodeAloneWaitsForTheOthers() {
        Story story = Story.ofNodes(3).asInProduction().notStarted();
        story.startAndWait(N1);
        story.waitFor(minutes(1));
        assertThat(story.hasCaughtUp(N1)).isFalse();
        assertThat(story.node(N1).antiEntropy().status().notSynchronisedBecause())
                .isEqualTo("blank");
    }

    @ParameterizedTest
    @CsvSource({"3,3,2", "5,3,2", "5,5,3"})
    @Tag("slow")
    void aLostDiskIsFilledAgainAndOnlyThenCounts(int size, int n, int w) {
        AntiEntropyTraffic traffic = new AntiEntropyTraffic();
        Story story =
                Story.ofNodes(size)
                        .n(n)
                        .r(1)
                        .w(w)
                        .asInProduction()
                        .builtBy(traffic)
                        .startWithKeys(3_000);
        story.kill(N2);
        story.loseDisk(N2);
        story.startAndWait(N2);
        boolean[] early = {false};
        boolean[] pushed = {false};
        traffic.reset();
        while (!story.hasCaughtUp(N2)) {
            assertThat(story.now()).isLessThan(60_000);
            early[0] |= story.node(N2).failureDetector().mayAnswer(id(N2));
            pushed[0] |= traffic.pushers().contains(id(N2));
            story.waitForOneEvent();
        }
        assertThat(early[0]).isFalse();
        assertThat(pushed[0]).isFalse();
        assertThat(story.copies().haveConverged()).isTrue();
    }

    @Test
    void aBlankNodeNeedsAllOwnersThatCouldHoldTheOnlyCopy() {
        Story story = Story.ofNodes(3).asInProduction().startWithKeys(10);
        Cell only = story.copies().value(OLD, 20);
        story.plant(N3, key("only"), only);
        story.plant(N2, key("only"), only);
        story.waitFor(millis(5));
        story.kill(N3);
        story.kill(N2);
        story.loseDisk(N2);
        story.startAndWait(N2);
        story.waitFor(seconds(30));
        assertThat(story.hasCaughtUp(N2)).isFalse();
        story.startAndWait(N3);
        story.waitUntil(() -> story.hasCaughtUp(N2), seconds(10));
        assertThat(story.copies().at(N2, key("only"))).isEqualTo(only);
    }

    @Test
    void theWriteQuorumThatCountsIsThatOfTheRingNow() {
        Story story = Story.ofNodes(3).r(1).w(3).asInProduction().startWithKeys(10);
        story.restartWith(story.nodes(), nodesFile(story.nodes()).w(2));
        story.waitUntil(
                () -> story.isSettled() && story.node(N1).ring().members().config().w() == 2,
                seconds(30));
        story.kill(N3);
        story.kill(N2);
        story.loseDisk(N2);
        story.startAndWait(N2);
        story.waitFor(seconds(30));
        assertThat(story.hasCaughtUp(N2)).isFalse();
    }

    @ParameterizedTest(name = "{0} disks of three lost, W={1}")
    @CsvSource({"1,1", "2,1", "2,2"})
    @DisplayName("However many disks are lost, what a running owner holds is copied before")
    @Tag("slow")
    void afterTheLossOfWDisksWhatIsLeftIsStillCopiedFirst(int lost, int w) {
        Story story = Story.ofNodes(3).r(1).w(w).withJoin().asInProduction().startWithKeys(3_000);
        for (int node = 0; node < lost; node++) {
            story.kill(node);
            story.loseDisk(node);
            story.startAndWait(node);
        }
        story.waitUntil(() -> story.hasCaughtUp(N1), seconds(30));
        assertThat(story.copies().countAt(N1)).isEqualTo(3_000);
        story.waitUntil(story::allHaveCaughtUp, seconds(30));
        assertThat(story.copies().haveConverged()).isTrue();
    }

    @ParameterizedTest(name = "which is cut off: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("P5: a first start waits for a silent member, and for a dead one")
    void aFreshClusterWaitsForItsSilentMember(boolean cutOff) {
        Story story = Story.ofNodes(3).asInProduction().notStarted();
        for (int node : List.of(N1, N2)) {
            if (cutOff) {
                story.cut(node, N3);
            }
            story.startAndWait(node);
        }
        story.waitFor(millis(50));
        story.plant(N1, key("early"), story.copies().value(0, 20));
        story.plant(N2, key("early"), story.copies().value(0, 20));
        // n3 may have the only copies of older keys, whether it is stopped or only cut off.
        assertThat(story.happens(() -> story.hasCaughtUp(N1) || story.hasCaughtUp(N2), minutes(1)))
                .isFalse();

        story.healNetwork();
        story.start(N3);
        story.waitUntil(story::allHaveCaughtUp, seconds(1.5));
    }

    @Test
    void aBlankNodeThatStopsHalfwayIsStillNotSynchronisedAfterItsRestart() {
        Story story = Story.ofNodes(3).asInProduction().startWithKeys(3_000);
        story.kill(N3);
        story.kill(N2);
        story.loseDisk(N2);
        story.startAndWait(N2);
        story.waitFor(seconds(3));
        story.kill(N2);
        story.startAndWait(N2);
        story.waitFor(seconds(3));
        assertThat(story.hasCaughtUp(N2)).isFalse();
        story.startAndWait(N3);
        story.waitUntil(story::allHaveCaughtUp, seconds(30));
        assertThat(story.copies().haveConverged()).isTrue();
    }

    @Test
    @DisplayName("P1, P13: a blank node that restarts before it has synchronised is still blank")
    void aBlankNodeThatRestartsIsStillBlank() {
        Story story = Story.ofNodes(3).asInProduction().startWithKeys(300);
        Cell acknowledged = story.copies().value(days(20), 20); // by n2 and n3
        for (int node : story.nodes()) {
            story.copies().backdateFolder(node, days(19));
        }
        story.kill(N1);
        story.copies().plantAndKill(N2, key("acknowledged"), acknowledged);
        story.copies().plantAndKill(N3, key("acknowledged"), acknowledged);
        story.kill(N2);
        story.loseDisk(N2);
        for (int start = 0; start < 2; start++) {
            story.kill(N2);
            story.startAndWait(N2);
            story.waitFor(seconds(2));
            assertThat(story.node(N2).antiEntropy().status().notSynchronisedBecause())
                    .isEqualTo("blank");
        }
        story.startAndWait(N1);
        story.waitFor(seconds(30));
        assertThat(story.hasCaughtUp(N2)).isFalse();
        story.startAndWait(N3);
        story.waitUntil(story::allHaveCaughtUp, minutes(1));
        story.copies().convergeWithin(seconds(20));
        assertThat(story.copies().at(N2, key("acknowledged"))).isEqualTo(acknowledged);
    }
}
