package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The exception of P5. n3 misses a write, and n2 loses power. With sync=interval, a strict read of
 * these two can miss the write, although n1 has it.
 */
@Execution(ExecutionMode.CONCURRENT)
class StrictReadAfterAPowerLossTest {

    @Test
    void withSyncAlwaysAStrictReadFindsEveryAcknowledgedWrite() {
        assertThat(missedOfTen(SyncMode.ALWAYS)).isZero();
    }

    @Test
    void withAnIntervalItCanMissOne() {
        assertThat(missedOfTen(new SyncMode.Interval(100))).isPositive();
    }

    private static int missedOfTen(SyncMode sync) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.SELDOM, sync);
        script.cluster.setListener(new SimClusterListener() {});
        int missed = 0;
        for (int i = 0; i < 10; i++) {
            Key key = SimClusterSpec.key(i);
            script.cluster.network.links().slow(0, 1, 20);
            script.cut(1, 2);
            assertThat(script.put(1, key, 2, QuorumMode.STRICT))
                    .isInstanceOf(WriteOutcome.Written.class);
            script.node(1).endFor(SimNode.End.POWER_LOSS, 100);
            script.join(1, 2);
            script.run(600);
            ReadOutcome read = script.get(1, key, 2, QuorumMode.STRICT);
            missed += read instanceof ReadOutcome.NotFound && read.rounds().strict() ? 1 : 0;
            script.run(7_030);
        }
        return missed;
    }
}
