package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.extensions.waiting.WaitingReads;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;
import java.util.stream.IntStream;

/** P17. Clients that wait share their reads, and these have a budget. */
@Execution(ExecutionMode.CONCURRENT)
class WaitingCostsLittleTest {

    private static final Key MILK = key("milk");
    private static final long WAIT = seconds(60);

    private final Story story = Story.ofNodes(3).withoutAntiEntropy().asInProduction().start();
    private int reads;
    private int lists;

    @BeforeEach
    void countRequests() {
        story.onRequest((from, to, request) -> {
            if (from == N1 && to == N2) {
                reads += request instanceof Request.Read ? 1 : 0;
                lists += request instanceof Request.ListKeys ? 1 : 0;
            }
        });
    }

    @Test
    void equalRequestsShareTheirReadsAndTheRepetitionsAreNotCounted() {
        List<PendingAnswer<ReadOutcome>> clients =
                IntStream.range(0, 100)
                        .mapToObj(_ -> story.clientOf(N1).awaitKey(MILK, null, WAIT, r(2)))
                        .toList();
        story.waitFor(seconds(12));
        assertThat(story.node(N1).coordinator().status().waiting()).isEqualTo(100);

        story.put(N2, MILK, "1 l", w(3));
        story.waitFor(millis(20));

        assertThat(clients).allMatch(PendingAnswer::hasArrived);
        assertThat(reads).as("the first, two by the timer, and one after the signal").isEqualTo(4);
        CoordinatorStatus status = story.node(N1).coordinator().status();
        assertThat(status.reads()).isOne();
        assertThat(status.waiting()).isZero();
        assertThat(status.inFlightBytes()).isZero();
    }

    @Test
    void anImportBelowAPrefixStartsNoListForEachKey() {
        IntStream.range(0, 101).forEach(i -> story.put(N2, key("k/" + i), w(3)));
        StoryRange range = StoryRange.ofPrefix("k/");
        PendingAnswer<ListOutcome> list =
                story.clientOf(N1)
                        .awaitList(
                                range,
                                ReadState.of(story.list(N1, range, 100, r(2))).tag(),
                                WAIT,
                                r(2));
        story.waitFor(millis(100));
        lists = 0;
        long began = story.now();

        IntStream.range(0, 300).forEach(i -> story.put(N2, key("k/z" + i), w(3)));

        assertThat(list.hasArrived()).as("the page is unchanged").isFalse();
        assertThat(lists)
                .isBetween(1, (int) (2 + (story.now() - began) / WaitingReads.TICK_MILLIS));
    }

    @Test
    @Tag("slow")
    void beyondTheBudgetTheReadsTakeTurnsAndGiveWayToOtherRequests() {
        story.runAt(N1, node -> node.store().queries().onWritten(_ -> {}));
        List<Key> keys = keys(0, 2_500);
        List<PendingAnswer<ReadOutcome>> clients =
                keys.stream()
                        .map(key -> story.clientOf(N1).awaitKey(key, null, WAIT, r(2)))
                        .toList();
        story.waitFor(seconds(6));

        reads = 0;
        story.waitFor(seconds(2));
        assertThat(reads).isBetween(400, 800);

        reads = 0;
        for (int tick = 0; tick < 20; tick++) {
            story.runAt(
                    N1,
                    node ->
                            IntStream.range(0, 1_000)
                                    .forEach(_ -> node.extensions().favourSingleRequests()));
            story.waitFor(WaitingReads.TICK_MILLIS);
        }
        assertThat(reads).isBetween(100, 250);

        story.put(N2, keys.getFirst(), "v", w(3));
        assertThat(story.waitForAnswer(clients.getFirst(), seconds(9))).hasValues("v");
    }

    @Test
    void aNodeThatStopsAnswersItsClients() {
        PendingAnswer<ReadOutcome> before = story.clientOf(N1).awaitKey(MILK, null, WAIT, r(2));
        story.waitFor(seconds(1));

        story.runAt(N1, node -> node.extensions().waiting().endAll());

        assertThat(story.waitForAnswer(before, millis(20))).isMissing();
        assertThat(
                        story.waitForAnswer(
                                story.clientOf(N1).awaitKey(MILK, null, WAIT, r(2)), millis(20)))
                .isMissing();
    }

    @Test
    void theRepetitionsOfAListAreNotCounted() {
        StoryRange range = StoryRange.ofPrefix("k/");
        String tag = ReadState.of(story.list(N1, range, 100, r(2))).tag();
        story.clientOf(N1).awaitList(range, tag, WAIT, r(2));
        story.waitFor(seconds(12));

        assertThat(lists).isGreaterThan(2);
        assertThat(story.node(N1).coordinator().status().modes())
                .extracting(CoordinatorStatus.ModeStatus::listed)
                .containsOnly(2L, 0L);
    }
}
