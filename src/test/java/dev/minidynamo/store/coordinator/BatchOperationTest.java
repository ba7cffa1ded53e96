package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.BatchListener.Skip;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** Many requests of one client, on a simulated cluster. */
class BatchOperationTest {

    private static final OperationOptions QUORUM =
            new OperationOptions(2, QuorumMode.SLOPPY, 1_000);

    private final SimScript script = SimScript.withSpare(SimNodeFactory.PRODUCTION);

    private static BatchLine store(int key, int bytes, OperationOptions options) {
        ValueToWrite value = new ValueToWrite(new byte[bytes], Cell.DEFAULT_CONTENT_TYPE, 0);
        return new BatchLine.Store(SimClusterSpec.key(key), value, options);
    }

    private static BatchLine read(int key) {
        return new BatchLine.Read(SimClusterSpec.key(key), QUORUM);
    }

    private static List<BatchLine> stores(int count, int bytes) {
        return IntStream.range(0, count).mapToObj(key -> store(key, bytes, QUORUM)).toList();
    }

    private BatchOutcomes begin(List<BatchLine> lines) {
        BatchOutcomes results = new BatchOutcomes();
        script.call(0, coordinator -> coordinator.batch(lines, results));
        return results;
    }

    private List<Object> run(List<BatchLine> lines) {
        BatchOutcomes results = begin(lines);
        assertThat(script.runUntil(() -> results.ended, 20_000)).isTrue();
        assertThat(results.lines).hasSameSizeAs(lines);
        return List.copyOf(results.lines.values());
    }

    @Test
    void theLinesOfAKeyTakeEffectInTheirOrder() {
        BatchLine delete = new BatchLine.Delete(SimClusterSpec.key(0), QUORUM);
        List<Object> results =
                run(List.of(store(0, 1, QUORUM), store(0, 2, QUORUM), read(0), delete, read(0)));
        assertThat(((ReadOutcome) results.get(2)).valueBytes()).isEqualTo(2);
        assertThat(results.get(4)).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    void afterAFailedLineOnlyTheLinesOfOtherKeysRun() {
        script.node(1).endFor(SimNode.End.KILL, 60_000);
        script.run(5_000);
        OperationOptions all = new OperationOptions(3, QuorumMode.SLOPPY, 1_000);
        List<Object> results =
                run(List.of(store(0, 1, all), store(0, 2, QUORUM), store(1, 1, QUORUM)));
        assertThat(results.get(0)).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(results.get(1)).isEqualTo(Skip.EARLIER_LINE_FAILED);
        assertThat(results.get(2)).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void aBatchDoesNotWaitForOneTimeoutAfterAnother() {
        script.node(1).pause(60_000);
        script.node(2).pause(60_000);
        long start = script.cluster.loop.nowMillis();
        assertThat(run(stores(2_000, 1))).contains(Skip.OUT_OF_TIME);
        assertThat(script.cluster.loop.nowMillis() - start).isLessThan(2_500);
    }

    @Test
    void aSlowBatchEndsAfterItsTime() {
        script.cluster.network.links().slow(0, 1, 300);
        script.cluster.network.links().slow(0, 2, 300);
        List<Object> results = run(stores(50, 3_000));
        assertThat(results.getFirst()).isInstanceOf(WriteOutcome.Written.class);
        assertThat(results.getLast()).isEqualTo(Skip.OUT_OF_TIME);
    }

    @Test
    void aBatchEndsAtItsDeadlineWithTheResultsSoFar() {
        script.cluster.network.links().slow(0, 1, 300);
        script.cluster.network.links().slow(0, 2, 300);
        long[] deadline = new long[1];
        script.call(0, coordinator -> deadline[0] = coordinator.versionMillis() + 1_000);
        script.run(1);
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
        script.cluster.network.links().slow(0, 1, 300);
        script.cluster.network.links().slow(0, 2, 300);
        long deadline = script.node(0).node().coordinator().versionMillis() + 100;
        OperationOptions strict =
                new OperationOptions(2, QuorumMode.STRICT, 2_000).withDeadline(deadline);
        assertThat(run(List.of(store(0, 1, strict))).getFirst())
                .isInstanceOf(WriteOutcome.Rejected.class)
                .asString()
                .contains("its deadline passed");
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
        assertThat(script.runUntil(() -> small.ended, 5_000)).isTrue();
        assertThat(script.put(0, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(large.lines).hasSizeLessThan(100);
        assertThat(script.runUntil(() -> large.ended, 10_000)).isTrue();
        assertThat(large.lines.values()).allMatch(WriteOutcome.Written.class::isInstance);
    }
}
