package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/**
 * P7. A hint moves while the reaper asks all nodes. Its target no longer owns the key, and confirms
 * before the hint arrives. The fallback confirms after it has delivered the hint.
 */
@Execution(ExecutionMode.CONCURRENT)
class ReapingOvertakenByAHintTest {

    @ParameterizedTest(name = "the target is down for {0} ms")
    @ValueSource(ints = {4_000, 5_000, 6_000})
    void aDeletedValueStaysDeleted(int downMillis) {
        SimScript script =
                new SimScript(6, 1, 3, 2, 2, SimClusterSpec.Comparison.SELDOM, SyncMode.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        Ring before = SimCluster.ring(script.cluster.spec.config(0b011111));
        Ring after = SimCluster.ring(script.cluster.spec.config(0b111111));
        Key key =
                IntStream.range(0, 1_000)
                        .mapToObj(SimClusterSpec::key)
                        .filter(one -> SimClusterSpec.order(after, one).indexOf(5) < 3)
                        .filter(one -> !SimClusterSpec.order(before, one).subList(2, 4).contains(0))
                        .findFirst()
                        .orElseThrow();
        List<Integer> order = SimClusterSpec.order(before, key);
        int target = order.get(2);
        int fallback = order.get(3);
        int first = SimClusterSpec.order(after, key).getFirst();

        script.node(target).endFor(SimNode.End.KILL, downMillis);
        script.run(3_000);
        assertThat(script.put(order.getFirst(), key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        script.cut(fallback, target);
        script.node(5).bootAsNewcomer();
        script.run(8_000);
        assertThat(script.change(0, now -> now.with(SimClusterSpec.member(5)))).isEmpty();
        script.run(5_000);
        assertThat(script.delete(first, key, 3)).isInstanceOf(WriteOutcome.Written.class);
        script.run(SimNodeOptions.GRACE_MILLIS + 5_000);

        // The hint waits, as it does behind many others, until the next pass begins.
        script.node(fallback).node().hints().setPaused(true);
        script.join(fallback, target);
        script.run(2_000);
        boolean[] asked = {false};
        script.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void asked(SimNode from, SimNode to, Request request) {
                        if (!asked[0]
                                && to.index == fallback
                                && request instanceof Request.ConfirmTombstones) {
                            asked[0] = true;
                            script.cluster.network.links().delayNext(first, fallback, 700);
                        }
                    }
                });
        assertThat(script.runUntil(() -> asked[0], 10_000)).isTrue();
        script.run(5);
        script.node(fallback).node().hints().setPaused(false);
        script.run(20_000);

        assertThat(script.get(first, key, 2, QuorumMode.STRICT).getClass())
                .isEqualTo(ReadOutcome.NotFound.class);
    }
}
