package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

@DisplayName("P18: the writers of a key are served in order, at whichever node they arrive")
@Execution(ExecutionMode.CONCURRENT)
class WritersTakeTurnsTest {

    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));

    private final Story story = Story.ofNodes(3).start();
    private final int keeper = story.preferenceList(SEAT).get(0);
    private final int near = story.preferenceList(SEAT).get(1);
    private final int far = story.preferenceList(SEAT).get(2);
    private final Version free = story.put(N1, SEAT, "free", w(3, STRICT)).version();
    private int values;
    private boolean busy = true;

    private PendingAnswer<WriteOutcome> write(int node, WriteCondition condition) {
        return story.clientOf(node).writeIf(SEAT, text("value " + values++), condition, USUAL);
    }

    private List<WriteOutcome> burst(int writes) {
        return answersOf(IntStream.range(0, writes).mapToObj(i -> write(i % 3, PRESENT)).toList());
    }

    private List<WriteOutcome> answersOf(List<PendingAnswer<WriteOutcome>> writes) {
        return writes.stream().map(write -> story.waitForAnswer(write, seconds(3))).toList();
    }

    private void keepWriting(int node, WriteCondition condition) {
        if (busy) {
            story.clientOf(node)
                    .writeIf(
                            SEAT,
                            text("value " + values++),
                            condition,
                            USUAL,
                            _ -> keepWriting(node, condition));
        }
    }

    /** Lets all nodes take turns from now on, as they do after two writers have met. */
    private static void announceRival(Story story) {
        Request.Turn news = new Request.GrantTurn(SEAT, Request.Turn.NO_TICKET);
        for (int node : story.nodes()) {
            story.runAt(
                    node, at -> at.extensions().conditions().handle(SimClusterSpec.id(N1), news));
        }
        story.waitFor(1);
    }

    private Set<Integer> receiversOf(Class<? extends Request> kind) {
        Set<Integer> receivers = new TreeSet<>();
        story.decideFates((to, request) -> {
            if (kind.isInstance(request)) {
                receivers.add(to);
            }
            return RequestFate.SENT;
        });
        return receivers;
    }

    @Test
    void theWritersOfOneNodeSendNoMessageAboutTurnsOnceTheirRivalsAreGone() {
        Set<Integer> whileContended = receiversOf(Request.Turn.class);
        burst(6);
        assertThat(whileContended).contains(keeper);
        story.waitFor(seconds(3));

        Set<Integer> afterwards = receiversOf(Request.Turn.class);
        answersOf(List.of(write(near, PRESENT), write(near, PRESENT)));
        assertThat(story.waitForAnswer(write(near, ABSENT), seconds(1))).hasFailedItsCondition();

        assertThat(afterwards).isEmpty();
    }

    @Test
    void eachNodeServesItsWritersInOrderAndTheNodesAlternate() {
        List<Version> versions =
                burst(21).stream()
                        .map(outcome -> ((WriteOutcome.Written) outcome).version())
                        .toList();

        for (int round = 3; round < versions.size(); round += 3) {
            assertThat(Collections.min(versions.subList(round, round + 3)))
                    .isGreaterThan(Collections.max(versions.subList(round - 3, round)));
        }
    }

    @Test
    void aQueueThatIsTooLongRejectsWritesAndLeavesNoneUndecided() {
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(30));

        List<WriteOutcome> outcomes = burst(45);

        assertThat(outcomes)
                .filteredOn(WriteOutcome.Written.class::isInstance)
                .hasSizeBetween(8, 30);
        assertThat(outcomes)
                .allMatch(outcome ->
                        outcome instanceof WriteOutcome.Written
                                || (outcome instanceof WriteOutcome.Rejected rejected
                                        && rejected.cause() == DecidingCause.Plain.CONTENDED));
    }

    @Test
    void writersBehindSilentReplicasDoNotBlameEachOther() {
        story.decideFates((_, request) ->
                request instanceof Request.Read ? RequestFate.LOST : RequestFate.SENT);

        assertThat(burst(18))
                .allSatisfy(outcome ->
                        assertThat(((WriteOutcome.Rejected) outcome).cause())
                                .isNotEqualTo(DecidingCause.Plain.CONTENDED));
    }

    @Test
    void oneReadRefusesAllLosersAndEachReportsItAndItsWait() {
        List<WriteOutcome> outcomes =
                answersOf(
                        IntStream.range(0, 5).mapToObj(_ -> write(near, matching(free))).toList());

        assertThat(outcomes.getFirst()).isWritten();
        assertThat(outcomes.getFirst().rounds().waitedMicros()).isZero();
        for (WriteOutcome loser : outcomes.subList(1, 5)) {
            assertThat(loser).hasFailedItsCondition();
            assertThat(loser.rounds().waitedMicros()).isPositive();
            assertThat(loser.rounds().steps())
                    .isNotEmpty()
                    .isEqualTo(outcomes.get(1).rounds().steps());
        }
    }

    @Test
    void aWriterIsNotRefusedByAReadThatBeganBeforeItsArrival() {
        story.delayMessages(keeper, far, 60);
        story.delayMessages(near, far, 60);
        write(far, ABSENT);
        story.waitFor(5);
        Version newer = story.put(keeper, SEAT, "newer", USUAL).version();

        assertThat(story.waitForAnswer(write(far, matching(newer)), seconds(3))).isWritten();
    }

    @Test
    void aDistantClientCanReplaceTheVersionThatItReadWhileAnotherNodeKeepsWriting() {
        story.slowLink(far, keeper, 10);
        story.slowLink(far, near, 10);
        keepWriting(keeper, PRESENT);

        boolean written =
                IntStream.range(0, 3)
                        .anyMatch(_ -> {
                            Version read = story.get(far, SEAT, USUAL).newest().version();
                            return story.waitForAnswer(write(far, matching(read)), seconds(3))
                                    instanceof WriteOutcome.Written;
                        });
        busy = false;

        assertThat(written).isTrue();
    }

    @Test
    void clientsThatAreRefusedAgainAndAgainDoNotKeepTheTurn() {
        write(near, PRESENT);
        keepWriting(near, ABSENT);
        keepWriting(near, ABSENT);
        story.waitFor(15);

        WriteOutcome other = story.waitForAnswer(write(far, PRESENT), 100);
        busy = false;

        assertThat(other).isWritten();
    }

    @ParameterizedTest
    @ValueSource(classes = {Request.AskTurn.class, Request.GrantTurn.class, Request.EndTurn.class})
    void lostMessagesAboutTurnsCostOnlyTime(Class<?> kind) {
        story.decideFates(
                (_, request) -> kind.isInstance(request) ? RequestFate.LOST : RequestFate.SENT);

        assertThat(burst(3)).allMatch(WriteOutcome.Written.class::isInstance);
    }

    @Test
    void aPausedKeeperDoesNotUseUpAShortTimeout() {
        announceRival(story);
        story.pauseFor(keeper, seconds(1));

        assertThat(
                        story.waitForAnswer(
                                story.clientOf(near)
                                        .writeIf(
                                                SEAT,
                                                text("Ann"),
                                                PRESENT,
                                                OperationOptions.of(2, STRICT, 240)),
                                seconds(1)))
                .isWritten();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedOrSlowKeeperDelaysAQueueOnlyOnce(boolean paused) {
        announceRival(story);
        if (paused) {
            story.pauseFor(keeper, seconds(3));
        } else {
            story.delayMessages(keeper, near, 300);
            story.delayMessages(keeper, far, 300);
        }

        assertThat(answersOf(IntStream.range(0, 20).mapToObj(_ -> write(near, PRESENT)).toList()))
                .extracting(outcome -> outcome.getClass().getSimpleName())
                .containsOnly("Written");
    }

    @ParameterizedTest
    @CsvSource({"45, true, 0", "100, true, 0", "45, false, 1", "100, false, 1"})
    void onManyNodesWithSlowDisksOnlyTheFirstCollisionLeavesAWriteUndecided(
            int syncMillis, boolean takeTurns, int maxUndecided) {
        Story large = Story.ofNodes(7).start();
        large.put(N1, SEAT, "free", w(3, STRICT));
        large.nodes().forEach(node -> large.disk(node).setSyncMillis(syncMillis));
        if (takeTurns) {
            announceRival(large);
        }

        List<PendingAnswer<WriteOutcome>> writes =
                IntStream.range(0, 21)
                        .mapToObj(i ->
                                large.clientOf(i % 7)
                                        .writeIf(SEAT, text("value " + i), PRESENT, USUAL))
                        .toList();

        assertThat(writes)
                .extracting(write -> large.waitForAnswer(write, seconds(3)))
                .extracting(outcome ->
                        outcome instanceof WriteOutcome.Rejected rejected
                                ? rejected.cause().toString()
                                : outcome.getClass().getSimpleName())
                .filteredOn(result -> !result.equals("Written") && !result.equals("CONTENDED"))
                .hasSizeLessThanOrEqualTo(maxUndecided)
                .isSubsetOf("Unsettled");
    }

    @Test
    void aKeeperThatIsQuickAgainIsAskedAgain() {
        announceRival(story);
        story.pauseFor(keeper, 300);
        story.waitForAnswer(write(near, PRESENT), seconds(1));
        story.waitFor(100);
        story.waitForAnswer(write(near, PRESENT), seconds(1));
        Set<Integer> asked = receiversOf(Request.AskTurn.class);

        assertThat(story.waitForAnswer(write(near, PRESENT), seconds(1))).isWritten();
        assertThat(asked).containsExactly(keeper);
    }

    @Test
    void aWriterWhoseTimeEndsJustAfterItsNodeGotTheTurnNamesTheContention() {
        announceRival(story);
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(50));
        write(keeper, PRESENT);
        story.waitFor(10);
        write(near, PRESENT);
        story.waitFor(30);
        story.delayMessages(near, keeper, 150);
        story.delayMessages(near, far, 150);

        OperationOptions hurried = OperationOptions.of(2, STRICT, 280);
        WriteOutcome late =
                story.waitForAnswer(
                        story.clientOf(near).writeIf(SEAT, text("Ann"), PRESENT, hurried),
                        seconds(1));

        assertThat(((WriteOutcome.Rejected) late).cause()).isEqualTo(DecidingCause.Plain.CONTENDED);
    }

    @Test
    void aLateGrantForAnEarlierTicketGivesNoTurn() {
        announceRival(story);
        story.waitForAnswer(write(near, PRESENT), seconds(1));
        story.waitFor(20);
        Request.Turn ask = new Request.AskTurn(SEAT, 1, 1_000);
        story.runAt(
                keeper, node -> node.extensions().conditions().handle(SimClusterSpec.id(far), ask));
        PendingAnswer<WriteOutcome> waiting = write(near, PRESENT);
        story.waitFor(20);

        Request.Turn grant = new Request.GrantTurn(SEAT, 1);
        story.runAt(
                near,
                node -> node.extensions().conditions().handle(SimClusterSpec.id(keeper), grant));

        assertThat(story.waitForAnswer(waiting, seconds(3)).rounds().waitedMicros())
                .isGreaterThan(500_000);
    }
}
