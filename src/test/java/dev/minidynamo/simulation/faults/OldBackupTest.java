package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

@DisplayName("P7: a node is restored from a backup that is older than the grace")
class OldBackupTest {

    private static final long BACKUP_MILLIS = 50_000;

    private final SimScript script =
            new SimScript(6, 2, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    @BeforeEach
    void observeNothing() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    /** Copies the disk of a node now, and brings the copy back when the time is over. */
    private void backUp(int node) {
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, node, 0, BACKUP_MILLIS, 0));
    }

    private void put(int at, Key key) {
        assertThat(script.put(at, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private void delete(int at, Key key) {
        assertThat(script.delete(at, key, 3)).isInstanceOf(WriteOutcome.Written.class);
    }

    private void isDeleted(int at, Key key) {
        assertThat(script.get(at, key, 2, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.NotFound.class);
    }

    private boolean isInStore(int node, Key key) {
        return script.node(node).node().store().version(key) != null;
    }

    private void hasSettled() {
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 30_000)).isTrue();
    }

    @Test
    @DisplayName("Its hints bring no deleted value back, and are reported as lost")
    void itsHintsBringNothingBack() {
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        int owner = order.getFirst();
        int target = order.get(2);
        int fallback = order.get(3);
        script.node(target).endFor(SimNode.End.KILL, 6_000);
        script.run(3_000);
        put(owner, key);
        script.run(300);
        backUp(fallback);
        script.run(8_000);
        delete(owner, key);
        script.run(BACKUP_MILLIS - 9_000);
        assertThat(order).noneMatch(node -> isInStore(node, key));
        script.run(2_000);
        hasSettled();
        script.run(2_000);
        isDeleted(owner, key);
        assertThat(order).noneMatch(node -> isInStore(node, key));
        HintStatus.Target hints =
                script.node(fallback).node().hints().status().targets().getFirst();
        assertThat(hints.expired()).isEqualTo(1);
        assertThat(hints.count()).isZero();
    }

    @Test
    @DisplayName("Hints whose value still exists are delivered")
    void hintsOfWhatStillExistsAreDelivered() {
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        int fallback = order.get(3);
        script.node(order.get(2)).endFor(SimNode.End.KILL, 6_000);
        script.run(3_000);
        put(order.getFirst(), key);
        script.run(300);
        backUp(fallback);
        script.run(BACKUP_MILLIS + 2_000);
        hasSettled();
        script.run(2_000);
        HintStatus.Target hints =
                script.node(fallback).node().hints().status().targets().getFirst();
        assertThat(hints.expired()).isZero();
        assertThat(hints.delivered()).isEqualTo(1);
    }

    @Test
    @DisplayName("Copies that it no longer owns bring no deleted value back")
    void copiesThatItNoLongerOwnsBringNothingBack() {
        List<Key> keys = IntStream.range(0, 40).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key -> put(0, key));
        script.run(1_000);
        backUp(3);
        script.run(100);
        List.of(4, 5)
                .forEach(spare -> {
                    script.node(spare).bootAsNewcomer();
                    script.run(2_000);
                    assertThat(script.change(0, now -> now.with(SimClusterSpec.member(spare))))
                            .isEmpty();
                    assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 10_000))
                            .isTrue();
                });
        keys.forEach(key -> delete(0, key));
        script.run(BACKUP_MILLIS);
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3, 4, 5), 30_000)).isTrue();
        script.run(2_000);
        keys.forEach(key -> isDeleted(0, key));
    }
}
