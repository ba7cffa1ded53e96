package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.BatchListener.Skip;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** P12: requests for many keys meet more large values than the nodes can read at once. */
class ManyLargeValuesTest {

    private static final int LARGE_BYTES = 17_000;
    private static final int MAX_IN_FLIGHT_BYTES = 32 * LARGE_BYTES;
    private static final OperationOptions SLOPPY =
            new OperationOptions(2, QuorumMode.SLOPPY, 1_000);

    /** The keys are owned by all nodes but this one. */
    private static final int NON_OWNER = 3;

    private static final int OWNER = 0;

    private final SimScript script = SimScript.of(4, ManyLargeValuesTest::withLimitsForLargeValues);
    private final List<Key> keys =
            IntStream.range(0, 10_000)
                    .mapToObj(SimClusterSpec::key)
                    .filter(key ->
                            !SimCluster.ring(script.cluster.spec.config())
                                    .isOwner(SimClusterSpec.id(NON_OWNER), key))
                    .limit(40)
                    .toList();

    /** As in production, a replica reads a quarter of what its coordinator may hold. */
    private static SimNodeFactory.Production withLimitsForLargeValues(
            NodeOptions o, NodeEnvironment environment) {
        CoordinatorOptions limits =
                CoordinatorOptions.of(MAX_IN_FLIGHT_BYTES)
                        .withMaxLargeReadBytes(MAX_IN_FLIGHT_BYTES / 4);
        return new SimNodeFactory.Production(
                new NodeOptions(
                        o.self(), o.cluster(), o.store(), o.hints(), o.antiEntropy(), limits),
                environment);
    }

    private void storeAll(int at, int w, int bytes) {
        for (Key key : keys) {
            WriteOutcome[] put = script.beginPut(at, key, w, QuorumMode.SLOPPY, new byte[bytes]);
            script.runUntil(() -> put[0] != null, 1_000);
            assertThat(put[0]).isInstanceOf(WriteOutcome.Written.class);
        }
    }

    /** Lets the other owners get all requests of the next moments at once, as in one POST. */
    private void bundleMessages(int coordinator) {
        IntStream.range(0, NON_OWNER)
                .filter(node -> node != coordinator)
                .forEach(node -> script.node(node).pause(5));
    }

    /** Begins a batch that has learned to expect small values when it gets to the large ones. */
    private BatchOutcomes beginReads(int at) {
        List<BatchLine> lines =
                Stream.concat(
                                IntStream.range(0, 200).mapToObj(i -> Key.utf8("missing-" + i)),
                                keys.stream())
                        .<BatchLine>map(key -> new BatchLine.Read(key, SLOPPY))
                        .toList();
        BatchOutcomes outcomes = new BatchOutcomes();
        script.call(at, coordinator -> coordinator.batch(lines, outcomes));
        return outcomes;
    }

    /** Sends a single read behind each bundle of the batch's requests, until the batch ends. */
    private List<ReadOutcome> readBeside(int at, BatchOutcomes batch) {
        List<ReadOutcome> singles = new ArrayList<>();
        while (!batch.ended) {
            bundleMessages(at);
            script.run(4);
            script.call(at, node -> node.get(keys.getFirst(), SLOPPY, singles::add));
            script.run(1);
        }
        script.run(100);
        return singles;
    }

    @ParameterizedTest
    @ValueSource(ints = {OWNER, NON_OWNER})
    void neitherTheLinesOfABatchNorSingleReadsBesideItFail(int at) {
        storeAll(OWNER, 3, LARGE_BYTES);
        BatchOutcomes batch = beginReads(at);
        assertThat(readBeside(at, batch)).hasOnlyElementsOfType(ReadOutcome.Value.class);
        assertThat(batch.lines.values())
                .hasAtLeastOneElementOfType(ReadOutcome.Value.class)
                .contains(Skip.ANSWER_FULL)
                .doesNotHaveAnyElementsOfTypes(ReadOutcome.Unavailable.class);
        assertThat(script.node(at).node().coordinator().status().modes())
                .allMatch(mode -> mode.unavailable() == 0);
    }

    @Test
    void valuesThatReplicasDoNotLimitLeaveMemoryForOtherRequests() {
        storeAll(OWNER, 3, 16_000);
        BatchOutcomes batch = beginReads(OWNER);
        long[] most = {0};
        QuorumCoordinator coordinator = script.node(OWNER).node().coordinator();
        while (!batch.ended) {
            bundleMessages(OWNER);
            script.runUntil(
                    () -> {
                        most[0] = Math.max(most[0], coordinator.status().inFlightBytes());
                        return false;
                    },
                    5);
        }
        assertThat(most[0]).isLessThan(MAX_IN_FLIGHT_BYTES * 3L / 4);
        assertThat(batch.lines.values())
                .doesNotHaveAnyElementsOfTypes(ReadOutcome.Unavailable.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {OWNER, NON_OWNER})
    void strictDeletesOfLargeValuesAreNotRejected(int at) {
        storeAll(OWNER, 3, LARGE_BYTES);
        OperationOptions strict = new OperationOptions(2, QuorumMode.STRICT, 1_000);
        List<BatchLine> lines =
                keys.stream().<BatchLine>map(key -> new BatchLine.Delete(key, strict)).toList();
        BatchOutcomes batch = new BatchOutcomes();
        script.call(at, coordinator -> coordinator.batch(lines, batch));
        while (!batch.ended) {
            bundleMessages(at);
            script.run(5);
        }
        assertThat(batch.lines.values()).hasOnlyElementsOfType(WriteOutcome.Written.class);
    }

    @Test
    void aListExpectsTheLargeValuesThatOneOwnerHasMissed() {
        storeAll(OWNER, 3, 1);
        script.cluster.nodes.forEach(node -> node.node().hints().setPaused(true));
        script.node(OWNER).endFor(SimNode.End.KILL, 4_000);
        script.run(3_000);
        storeAll(1, 2, LARGE_BYTES);
        script.run(5_000);

        ListOutcome[] outcome = {null};
        Request.ListKeys scan = new Request.ListKeys(KeyRange.ALL, false, 100);
        script.call(OWNER, node -> node.list(scan, SLOPPY, o -> outcome[0] = o));
        while (outcome[0] == null) {
            bundleMessages(OWNER);
            script.run(5);
        }
        assertThat(((ListOutcome.Page) outcome[0]).entries())
                .isNotEmpty()
                .allMatch(entry -> entry.valueBytes() == LARGE_BYTES);
    }
}
