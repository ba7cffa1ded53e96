package dev.minidynamo.store.extensions.batches;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener.Skip;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** Many requests of one client, on a simulated cluster. */
class BatchOperationTest {

    private static final OperationOptions QUORUM = w(2);

    private final Story story = Story.ofNodes(3).spares(1).start();

    private static BatchLine store(int key, int bytes, OperationOptions options) {
        ValueToWrite value = bytes(bytes);
        return new BatchLine.Store(key(key), value, options);
    }

    private static BatchLine read(int key) {
        return new BatchLine.Read(key(key), QUORUM);
    }

    private static List<BatchLine> stores(int count, int bytes) {
        return IntStream.range(0, count).mapToObj(key -> store(key, bytes, QUORUM)).toList();
    }

    private BatchOutcomes begin(List<BatchLine> lines) {
        BatchOutcomes results = new BatchOutcomes();
        story.clientOf(N1).batch(lines, results);
        return results;
    }

    private List<Object> run(List<BatchLine> lines) {
        BatchOutcomes results = begin(lines);
        story.waitUntil(() -> results.ended, seconds(20));
        assertThat(results.lines).hasSameSizeAs(lines);
        return List.copyOf(results.lines.values());
    }

    @Test
    void theLinesOfAKeyTakeEffectInTheirOrder() {
        BatchLine delete = new BatchLine.Delete(key(0), QUORUM);
        List<Object> results =
                run(List.of(store(0, 1, QUORUM), store(0, 2, QUORUM), read(0), delete, read(0)));
        assertThat(((ReadOutcome) results.get(2)).valueBytes()).isEqualTo(2);
        assertThat(results.get(4)).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    void afterAFailedLineOnlyTheLinesOfOtherKeysRun() {
        story.killFor(N2, minutes(1));
        story.waitFor(seconds(5));
        OperationOptions all = w(3);
        List<Object> results =
                run(List.of(store(0, 1, all), store(0, 2, QUORUM), store(1, 1, QUORUM)));
        assertThat(results.get(0)).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(results.get(1)).isEqualTo(Skip.EARLIER_LINE_FAILED);
        assertThat(results.get(2)).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void aBatchDoesNotWaitForOneTimeoutAfterAnother() {
        story.pauseFor(N2, minutes(1));
        story.pauseFor(N3, minutes(1));
        long start = story.now();
        assertThat(run(stores(2_000, 1))).contains(Skip.OUT_OF_TIME);
        assertThat(story.now() - start).isLessThan(2_500);
    }

    @Test
    void aSlowBatchEndsAfterItsTime() {
        story.delayMessages(N1, N2, millis(300));
        story.delayMessages(N1, N3, millis(300));
        List<Object> results = run(stores(50, 3_000));
        assertThat(results.getFirst()).isInstanceOf(WriteOutcome.Written.class);
        assertThat(results.getLast()).isEqualTo(Skip.OUT_OF_TIME);
    }

    @Test
    void aBatchEndsAtItsDeadlineWithTheResultsSoFar() {
        story.delayMessages(N1, N2, millis(300));
        story.delayMessages(N1, N3, millis(300));
        long[] deadline = new long[1];
        story.runAt(N1, node -> deadline[0] = node.coordinator().versionMillis() + 1_000);
        story.waitFor(millis(1));
        OperationOptions options = QUORUM.withDeadline(deadline[0]);
        List<Object> results =
                run(IntStream.range(0, 50).mapToObj(_ -> store(0, 1, options)).toList());
        assertThat(results.getFirst()).isInstanceOf(WriteOutcome.Written.class);
        assertThat(results.getLast()).isEqualTo(Skip.DEADLINE_PASSED);
        assertThat(results)
                .filteredOn(WriteOutcome.Written.class::isInstance)
                .allMatch(written ->
                        ((WriteOutcome.Written) written).version().wallMillis() <= deadline[0]);
    }

    /** A strict write reads first, so it gets its version a round trip after its start. */
    @Test
    void aLineIsRejectedIfTheDeadlinePassesAfterItsStart() {
        story.delayMessages(N1, N2, millis(300));
        story.delayMessages(N1, N3, millis(300));
        long deadline = story.node(N1).coordinator().versionMillis() + 100;
        OperationOptions strict = OperationOptions.of(2, STRICT, seconds(2)).withDeadline(deadline);
        assertThat(run(List.of(store(0, 1, strict))).getFirst())
                .isInstanceOf(WriteOutcome.Rejected.class)
                .extracting(outcome -> ((WriteOutcome) outcome).cause())
                .isInstanceOf(DecidingCause.DeadlinePassed.class);
    }

    @Test
    void readsBeyondTheSizeOfAnAnswerAreSkipped() {
        run(stores(6, 1_500));
        List<Object> results = run(IntStream.range(0, 6).mapToObj(key -> read(key)).toList());
        assertThat(results).filteredOn(ReadOutcome.Value.class::isInstance).hasSize(2);
        assertThat(results).filteredOn(Skip.ANSWER_FULL::equals).hasSize(4);
    }

    @Test
    void batchesLeaveRoomForSingleRequestsAndTakeTurns() {
        BatchOutcomes large = begin(stores(300, 1_000));
        BatchOutcomes small = begin(stores(3, 1_000));
        story.waitUntil(() -> small.ended, seconds(5));
        story.put(N1, key(0), w(2));
        assertThat(large.lines).hasSizeLessThan(100);
        story.waitUntil(() -> large.ended, seconds(10));
        assertThat(large.lines.values()).allMatch(WriteOutcome.Written.class::isInstance);
    }

    @Test
    void aLineThatIsRepeatedIsCountedOnce() {
        Reply busy = new Reply.Refused(Reply.Reason.OVERLOADED, "busy");
        story.decideFates((_, request) ->
                request instanceof Request.Read
                        ? RequestFate.answeredWith(_ -> busy)
                        : RequestFate.SENT);
        run(List.of(read(0)));
        assertThat(story.node(N1).coordinator().status().modes())
                .extracting(mode -> mode.unavailable())
                .containsOnly(1L, 0L);
    }

    @Test
    void aSingleRequestShrinksTheWindow() {
        run(stores(80, 1));
        int[] started = new int[1];
        OperationWindow.Operation endless =
                new OperationWindow.Operation() {
                    @Override
                    public long bytes() {
                        return 0;
                    }

                    @Override
                    public void start(Runnable end) {
                        started[0]++;
                    }
                };
        story.runAt(
                N1,
                node -> {
                    node.extensions().favourSingleRequests();
                    OperationWindow window = node.extensions().batches().window();
                    IntStream.range(0, 300).forEach(_ -> window.newRequest().accept(endless));
                });
        story.waitFor(millis(10));
        assertThat(started[0]).isEqualTo(256);
    }
}
