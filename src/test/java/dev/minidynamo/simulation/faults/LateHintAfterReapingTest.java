package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P7. An owner is down for longer than the grace. A fallback has an old value for it. The first
 * delivery of this hint is late, but within the allowed age of messages; the second one succeeds.
 * The tombstone is removed at once, and then the first delivery arrives.
 */
@Execution(ExecutionMode.CONCURRENT)
class LateHintAfterReapingTest {

    @ParameterizedTest(name = "the owner is down for {0} ms")
    @ValueSource(ints = {25_000, 26_000, 27_000})
    void aDeletedValueStaysDeleted(int downMillis) {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        int first = order.get(0);
        int target = order.get(2);
        int fallback = order.get(3);
        boolean[] delayed = {false};
        script.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void asked(SimNode from, SimNode to, Request request) {
                        if (!delayed[0]
                                && from.index == fallback
                                && request instanceof Request.Write write
                                && write.cause() == Request.Cause.HINT) {
                            delayed[0] = true;
                            long late = SimNodeOptions.MESSAGE_AGE_MILLIS - 100;
                            script.cluster.network.links().delayNext(fallback, target, late);
                        }
                    }
                });
        script.node(target).endFor(SimNode.End.KILL, downMillis);
        script.run(3_000);
        assertThat(script.put(first, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        WriteOutcome[] deleted = {null};
        OperationOptions strict = new OperationOptions(2, QuorumMode.STRICT, 1_000);
        script.call(first, node -> node.delete(key, strict, outcome -> deleted[0] = outcome));
        script.run(downMillis + 20_000);

        assertThat(deleted[0]).isInstanceOf(WriteOutcome.Written.class);
        assertThat(delayed[0]).isTrue();
        assertThat(script.get(first, key, 2, QuorumMode.STRICT).getClass())
                .isEqualTo(ReadOutcome.NotFound.class);
    }
}
