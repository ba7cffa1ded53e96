package dev.minidynamo.simulation.promises.clocks;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;

@DisplayName("P3, P8: clocks that were ahead are right again")
class WritesGoOnAfterClocksAreSetBackTest {

    private static final long TEN_MINUTES = 600_000;
    private static final long YEAR = 31_536_000_000L;

    private static Version written(WriteOutcome outcome) {
        assertThat(outcome).isWritten();
        return ((WriteOutcome.Written) outcome).version();
    }

    /**
     * Asserts that each node accepts writes, and that all nodes then read the value that was
     * written last.
     */
    private static void isWritableEverywhere(Story story, Key key) {
        for (int at = 0; at < story.nodes().size(); at++) {
            for (QuorumMode mode : QuorumMode.values()) {
                Version last = written(story.tryPut(at, key, w(2, mode)));
                for (int reader = 0; reader < story.nodes().size(); reader++) {
                    assertThat(story.get(reader, key, r(2, STRICT)))
                            .isInstanceOfSatisfying(
                                    ReadOutcome.Value.class,
                                    value -> assertThat(value.cell().version()).isEqualTo(last));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {TEN_MINUTES, YEAR})
    @DisplayName("All nodes were ahead, and start again: writes go on, above what is there")
    void writesGoOnAfterARestart(long aheadMillis) {
        Story story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(aheadMillis);
        story.startAll();
        story.waitFor(seconds(6));
        written(story.tryPut(N1, key(0), w(2)));
        for (int restart = 0; restart < 2; restart++) {
            story.killAllFor(millis(100));
            if (restart == 0) {
                story.moveAllClocks(-aheadMillis);
            }
            story.waitFor(seconds(3));
            isWritableEverywhere(story, key(0));
            isWritableEverywhere(story, key(1));
        }
    }

    @Test
    @DisplayName("The clocks are set while the nodes run, one after the other")
    void writesGoOnWhileTheClocksAreSet() {
        Story story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(TEN_MINUTES);
        story.startAll();
        story.waitFor(seconds(6));
        written(story.tryPut(N1, key(0), w(2)));
        for (int node : story.nodes()) {
            story.moveClock(node, -TEN_MINUTES);
            story.waitFor(seconds(2));
        }
        isWritableEverywhere(story, key(0));
    }

    @Test
    @DisplayName("Few nodes took a write while they were alone and ahead: later writes win over it")
    void laterWritesWinOverThoseOfAFewNodes() {
        Story story = Story.ofNodes(5).notStarted();
        story.moveAllClocks(YEAR);
        int first = story.preferenceList(key(0)).get(0);
        int second = story.preferenceList(key(0)).get(1);
        story.start(first);
        story.start(second);
        story.waitFor(seconds(15));
        Version early = written(story.tryPut(first, key(0), w(2)));
        story.moveAllClocks(-YEAR);
        story.killAllFor(millis(100));
        story.waitFor(seconds(6));
        isWritableEverywhere(story, key(0));
        assertThat(story.versionAt(story.preferenceList(key(0)).get(2), key(0)))
                .isGreaterThan(early);
    }

    /**
     * Returns three nodes that have stored a write while their clocks were a year ahead. Their
     * clocks are now correct again.
     */
    private static Story afterAYearAhead() {
        Story story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(YEAR);
        story.startAll();
        story.waitFor(seconds(6));
        written(story.tryPut(N1, key(0), w(2)));
        story.moveAllClocks(-YEAR);
        story.waitFor(seconds(3));
        return story;
    }

    private static void putFor(Story story, Key key, String text, long ttlMillis) {
        ValueToWrite value =
                new ValueToWrite(text.getBytes(StandardCharsets.UTF_8), "text/plain", ttlMillis);
        PendingAnswer<WriteOutcome> outcome = story.clientOf(N1).put(key, value, w(2));
        story.waitUntil(outcome::hasArrived, seconds(2));
        written(outcome.answer());
    }

    @Test
    @DisplayName("A value lives as long as it is to, whatever its timestamp says")
    void aValueLivesAsLongAsItIsTo() {
        Story story = afterAYearAhead();
        putFor(story, key(1), "short", seconds(5));
        assertThat(story.get(N2, key(1), r(2, STRICT))).isFound();
        story.waitFor(seconds(6));
        assertThat(story.get(N2, key(1), r(2, STRICT))).isMissing();
    }

    @Test
    @DisplayName("P14: of two values that are to live for a while both stay")
    void siblingsLiveAsLongAsTheyAreTo() {
        Story story = afterAYearAhead();
        Key key = Key.utf8(SimClusterSpec.SIBLINGS + 1);
        putFor(story, key, "milk", seconds(5));
        putFor(story, key, "bread", seconds(5));
        assertThat(story.get(N2, key, r(2)))
                .isInstanceOfSatisfying(
                        ReadOutcome.Several.class,
                        several -> assertThat(several.alive()).hasSize(2));
        story.waitFor(seconds(6));
        assertThat(story.get(N2, key, r(2))).isMissing();
    }

    @Test
    @DisplayName("P4: a read still repairs a replica that missed a write")
    void aReadStillRepairsAReplica() {
        Story story = afterAYearAhead();
        story.nodes()
                .forEach(node -> {
                    story.node(node).antiEntropy().setEnabled(false);
                    story.pauseHints(node);
                });
        story.cut(N1, N3);
        Version last = written(story.tryPut(N1, key(0), w(2)));
        story.reconnect(N1, N3);
        story.waitFor(seconds(5));
        assertThat(story.versionAt(N3, key(0))).isLessThan(last);
        story.get(N2, key(0), r(2));
        story.waitFor(seconds(1));
        assertThat(story.versionAt(N3, key(0))).isEqualTo(last);
    }

    @Test
    @DisplayName("What was deleted is not listed")
    void whatWasDeletedIsNotListed() {
        Story story = afterAYearAhead();
        written(story.tryPut(N1, key(1), w(2)));
        written(story.tryDelete(N1, key(0), w(2)));
        PendingAnswer<ListOutcome> outcome = story.clientOf(N2).list(10, r(2));
        story.waitUntil(outcome::hasArrived, seconds(2));
        assertThat(((ListOutcome.Page) outcome.answer()).entries())
                .extracting(Reply.PageEntry::key)
                .containsExactly(key(1));
    }

    @Test
    @DisplayName("P8: a node that was ahead while it was alone, and wrote nothing, is not followed")
    void theClockOfANodeThatWroteNothingIsNotFollowed() {
        Story story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(YEAR);
        story.start(N1);
        story.waitFor(seconds(15));
        assertThat(story.tryPut(N1, key(0), w(2))).isRejected();
        story.moveAllClocks(-YEAR);
        story.killAllFor(millis(100));
        story.waitFor(seconds(6));
        long now = story.wallMillis();
        assertThat(written(story.tryPut(N1, key(0), w(2))).wallMillis()).isLessThan(now + 5_000);
    }

    @Test
    @DisplayName("P8: a node that is back at once stamps nothing that older versions would refuse")
    void whoIsBackAtOnceIsNotAhead() {
        Story story = Story.ofNodes(3).start();
        for (int node : story.nodes()) {
            story.killFor(node, millis(100));
            story.waitUntil(() -> story.isUp(node), seconds(1));
            ValueToWrite value = new ValueToWrite(new byte[1], "text/plain", 0);
            OperationOptions patient = OperationOptions.of(2, SLOPPY, seconds(5));
            PendingAnswer<WriteOutcome> outcome = story.clientOf(node).put(key(0), value, patient);
            story.waitUntil(outcome::hasArrived, seconds(6));
            long now = story.wallMillis();
            assertThat(written(outcome.answer()).wallMillis()).isLessThan(now + 500);
        }
    }
}
