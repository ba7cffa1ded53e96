package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.promises.conditions.ContendedKey.STORES_KEY;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;
import static dev.minidynamo.store.model.HiddenKey.BALLOT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("P18: conditions hold with other quorums, full disks and corrected clocks")
class ConditionsHoldInUnusualClustersTest {

    private static final RequestFate NO_SPACE =
            sender ->
                    (_, _, _, _, onReply) ->
                            sender.scheduler()
                                    .execute(() ->
                                            onReply.accept(
                                                    new Reply.Refused(Reply.Reason.DISK_FULL, "")));

    private Story story;

    private WriteOutcome write(int node, ValueToWrite value, WriteCondition condition, int w) {
        return story.waitForAnswer(
                story.clientOf(node).writeIf(SEAT, value, condition, w(w, STRICT)), seconds(2));
    }

    private void startWithClocksThatWereAhead() {
        story = Story.ofNodes(3).notStarted();
        story.moveAllClocks(hours(1));
        story.startAll();
        story.waitFor(seconds(6));
        story.put(N1, key("other"), w(3));
        story.moveAllClocks(-hours(1));
        story.waitFor(seconds(3));
    }

    @Test
    void aLockLastsAfterTheClocksWereSetBack() {
        startWithClocksThatWereAhead();
        assertThat(write(N1, expiring(text("Ann"), seconds(30)), ABSENT, 2)).isWritten();

        assertThat(write(N2, text("Bob"), ABSENT, 2)).hasFailedItsCondition();
    }

    @Test
    void anAbandonedBallotFromTheFutureBlocksNobody() {
        startWithClocksThatWereAhead();
        story.clientOf(N1).writeIf(SEAT, text("Ann"), ABSENT, w(2, STRICT));
        story.waitUntil(() -> story.holds(N2, BALLOT.of(SEAT)), seconds(1));
        story.kill(N1);

        assertThat(write(N2, text("Bob"), ABSENT, 2)).isWritten();
    }

    @Test
    void clocksThatAreBehindDoNotMakeABallotOld() {
        story = Story.ofNodes(3).start();
        long beforeMillis = story.put(N2, SEAT, "free", w(3)).version().wallMillis();
        story.moveClock(N1, -hours(1));
        story.moveClock(N2, -hours(2));
        story.waitFor(seconds(3));

        assertThat(write(N2, text("Ann"), WriteCondition.PRESENT, 3)).isWritten();

        assertThat(story.node(N2).store().entry(BALLOT.of(SEAT)).deadSinceMillis())
                .isGreaterThanOrEqualTo(beforeMillis);
    }

    private static RequestFate lateAtN1(int to, Request request) {
        return to == N1 && request instanceof Request.Read
                ? RequestFate.queuedFor(50)
                : RequestFate.SENT;
    }

    /**
     * Lets Ann's write be decided, but its value reaches the store of n1 only. Bob's write must
     * still fail, although n1 answers him late.
     */
    private void assertThatOnlyAnnWins(int w, Runnable meanwhile) {
        WriteCondition free = matching(story.put(N1, SEAT, "free", w(3, STRICT)).version());
        story.pauseHints(N1);
        story.decideFates(
                (_, request) -> STORES_KEY.test(request) ? RequestFate.LOST : RequestFate.SENT);
        assertThat(write(N1, text("Ann"), free, w)).isUnsettled();
        meanwhile.run();
        story.decideFates(ConditionsHoldInUnusualClustersTest::lateAtN1);

        assertThat(write(N3, text("Bob"), free, w)).hasFailedItsCondition();
    }

    @Test
    void theSweeperKeepsADecidedProposalIfRIsBelowW() {
        story = Story.ofNodes(3).r(1).w(3).withoutAntiEntropy().start();

        assertThatOnlyAnnWins(3, () -> story.waitFor(seconds(16)));
    }

    @Test
    void theSweeperKeepsADecidedProposalThatFindsNoSpace() {
        story = Story.ofNodes(3).withoutAntiEntropy().start();

        assertThatOnlyAnnWins(
                2,
                () -> {
                    story.decideFates((to, request) ->
                            request instanceof Request.Write ? NO_SPACE : lateAtN1(to, request));
                    story.waitFor(seconds(16));
                });
    }

    @Test
    void aWriterReadsAllOwnersIfWIsOne() {
        story = Story.ofNodes(3).r(3).w(1).withoutAntiEntropy().start();
        WriteCondition free = matching(story.put(N1, SEAT, "free", w(3, STRICT)).version());
        story.decideFates((_, request) ->
                request instanceof Request.Write ? RequestFate.LOST : RequestFate.SENT);
        story.pauseHints(N1);
        assertThat(write(N1, text("Ann"), free, 1)).isWritten();

        assertThat(write(N3, text("Bob"), free, 1)).hasFailedItsCondition();
    }
}
