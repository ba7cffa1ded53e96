package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

@DisplayName("P3: a node joins while another one dies")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class JoinWhileAnotherDiesTest {

    private static final int KEYS = 300;

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    private int failures(QuorumMode mode) {
        int failed = 0;
        for (int key = 0; key < KEYS; key++) {
            int at = 1 + key % 2;
            boolean written =
                    script.put(at, SimClusterSpec.key(key), 2, mode)
                            instanceof WriteOutcome.Written;
            boolean read =
                    script.get(at, SimClusterSpec.key(key), 2, mode) instanceof ReadOutcome.Value;
            failed += written && read ? 0 : 1;
        }
        return failed;
    }

    private void joinAndKill(int dead) {
        script.cluster.setListener(new SimClusterListener() {});
        assertThat(failures(QuorumMode.STRICT)).isZero();
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
        script.node(dead).endFor(SimNode.End.KILL, 300_000);
    }

    @Test
    @DisplayName("The newcomer compares itself with the owner that it has replaced")
    void theNewcomerCatchesUpWithoutTheDeadOne() {
        joinAndKill(0);
        assertThat(failures(QuorumMode.SLOPPY)).isZero();
        script.run(5_000);
        assertThat(script.node(3).node().antiEntropy().status().partitionsToSynchronise()).isZero();
        assertThat(failures(QuorumMode.STRICT)).isZero();
    }

    @Test
    @DisplayName("Until the newcomer has caught up, it answers in the place of the replaced owner")
    void strictRequestsGoOn() {
        joinAndKill(0);
        assertThat(script.node(3).node().antiEntropy().status().partitionsToSynchronise())
                .isPositive();
        assertThat(failures(QuorumMode.STRICT)).isZero();
    }

    @Test
    @DisplayName("The nodes remember over a restart whose data the newcomer needs")
    void theEarlierRingOutlivesARestart() {
        joinAndKill(0);
        List.of(2, 3).forEach(node -> script.node(node).endFor(SimNode.End.KILL, 100));
        script.run(10_000);
        assertThat(script.node(3).node().antiEntropy().status().partitionsToSynchronise()).isZero();
        assertThat(failures(QuorumMode.STRICT)).isZero();
    }

    @Test
    @DisplayName("A newcomer that has lost what it took over waits for the dead one")
    void aNewcomerWithoutItsDataWaits() {
        joinAndKill(0);
        script.node(3).endFor(SimNode.End.KILL, 100);
        script.node(3).disk().lose();
        script.run(20_000);
        assertThat(script.node(3).node().antiEntropy().status().partitionsToSynchronise())
                .isPositive();
    }
}
