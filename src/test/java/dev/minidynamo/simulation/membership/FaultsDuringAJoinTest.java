package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.storage.RingFile;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

@DisplayName("P5, P7, P9, P13: disks and links fail while n4 takes the place of n3")
@Tag("slow")
class FaultsDuringAJoinTest {

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);
    private final Key key = StrictReadsDuringAJoinTest.keyThatMoves(script);

    FaultsDuringAJoinTest() {
        script.cluster.setListener(new SimClusterListener() {});
    }

    private void isWritten(int at, Key key, String text, Siblings context) {
        assertThat(script.write(at, key, text, context)).isInstanceOf(WriteOutcome.Written.class);
    }

    private String strictRead(int at, Key key) {
        ReadOutcome read = script.get(at, key, 2, QuorumMode.STRICT);
        return read instanceof ReadOutcome.Value value
                ? new String(value.cell().value(), StandardCharsets.UTF_8)
                : read.getClass().getSimpleName();
    }

    private void join() {
        assertThat(script.change(0, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
    }

    private void slow(int a, int b, long millis) {
        script.cluster.network.links().slow(a, b, millis);
        script.cluster.network.links().slow(b, a, millis);
    }

    private void restoreAfter(int node, long millis) {
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.OLD_BACKUP, node, 0, millis, 0));
    }

    /** n2 and n3 acknowledge "new"; the message to n1 is lost. Then n4 takes the place of n3. */
    private void writeThatN1MissesThenJoin() {
        script.cut(0, 2);
        WriteOutcome[] put =
                script.beginPut(
                        2, key, 2, QuorumMode.STRICT, "new".getBytes(StandardCharsets.UTF_8));
        script.runUntil(() -> put[0] != null, 1_000);
        assertThat(put[0]).isInstanceOf(WriteOutcome.Written.class);
        script.join(0, 2);
        join();
    }

    @Test
    void anOwnerThatLostItsDiskIsNoCompleteCopy() {
        isWritten(0, key, "old", null);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        writeThatN1MissesThenJoin();
        script.cut(2, 3); // so n3 does not hand over, and n4 cannot copy from it
        script.node(2).endFor(SimNode.End.KILL, 100); // before it has stored a hint for n1
        script.node(1).endFor(SimNode.End.KILL, 100);
        script.node(1).disk().lose();
        script.run(10_000);
        String during = strictRead(0, key);
        script.join(2, 3);
        script.run(15_000);
        assertThat(strictRead(0, key)).as("after n3 is back").isEqualTo("new");
        assertThat(during).as("while n3 and n4 are cut").isIn("new", "Unavailable");
    }

    /** The node with this index is restored; the other one that has the write is partly cut off. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOwnerThatWasRestoredIsNoCompleteCopy(int restored) {
        isWritten(0, key, "old", null);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        restoreAfter(restored, 200);
        slow(0, 3, 10); // the copy takes some time
        script.run(100);
        writeThatN1MissesThenJoin();
        int other = 3 - restored;
        script.cut(other, 3);
        if (restored == 1) {
            script.node(2).endFor(SimNode.End.KILL, 100); // before it has stored a hint for n1
        } else {
            script.cut(0, 1);
        }
        script.run(20_000);
        String during = strictRead(0, key);
        script.cluster.network.links().heal();
        script.run(15_000);
        assertThat(strictRead(0, key)).as("after the heal").isEqualTo("new");
        assertThat(during).isIn("new", "Unavailable");
    }

    @Test
    void anOldBackupBringsNoDeletedValueBack() {
        isWritten(0, key, "deleted", null);
        script.run(1_000);
        restoreAfter(1, 50_000);
        script.run(1_000);
        assertThat(script.delete(0, key, 3)).isInstanceOf(WriteOutcome.Written.class);
        script.run(40_000);
        assertThat(List.of(0, 1, 2))
                .allMatch(i -> script.node(i).node().store().version(key) == null);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        slow(2, 3, 50); // the copy takes some time
        join();
        script.run(10_000); // the backup is restored
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 60_000)).isTrue();
        assertThat(strictRead(0, key)).isEqualTo("NotFound");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void oneSlowLinkDelaysNoRead(int coordinator) {
        isWritten(0, key, "v", null);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        slow(2, 3, 250);
        join();
        script.run(3_000);
        long before = script.cluster.loop.nowMillis();
        assertThat(strictRead(coordinator, key)).isEqualTo("v");
        assertThat(script.cluster.loop.nowMillis() - before).as("millis of a read").isLessThan(50);
    }

    /** n4 loses its disk long after its join, and first meets n3, which has missed the join. */
    @Test
    void anEmptyNodeDoesNotTrustARingFromBeforeItsJoin() {
        isWritten(0, key, "old", null);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        var leader = script.node(0).node();
        script.call(
                0,
                _ ->
                        leader.ringChanges()
                                .change(
                                        leader.ring().members().with(SimClusterSpec.member(3)),
                                        _ -> {}));
        assertThat(
                        script.runUntil(
                                () ->
                                        RingFile.decode(script.node(0).disk().file("ring").bytes())
                                                        .epoch()
                                                == 1,
                                5_000))
                .isTrue();
        List.of(0, 1, 3).forEach(i -> script.cut(2, i));
        script.run(8_000);
        script.cut(0, 1);
        script.cut(0, 3);
        WriteOutcome[] put =
                script.beginPut(
                        1, key, 2, QuorumMode.STRICT, "new".getBytes(StandardCharsets.UTF_8));
        script.runUntil(() -> put[0] != null, 1_000);
        assertThat(put[0]).isInstanceOf(WriteOutcome.Written.class);
        script.node(1).endFor(SimNode.End.KILL, 100_000);
        script.node(3).endFor(SimNode.End.KILL, 100);
        script.node(3).disk().lose();
        script.join(2, 3);
        script.run(3_000);
        script.cluster.network.links().heal();
        script.run(8_000);
        assertThat(strictRead(0, key)).isIn("new", "Unavailable");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aFullDiskGivesUpItsReserveForTheNewRing(int full) {
        isWritten(0, key, "v", null);
        SimDisk disk = script.node(full).disk();
        disk.put("kv/reserve", new byte[256 << 10]); // that of simulations is smaller than a ring
        disk.setCapacityBytes(disk.usedBytes());
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 30_000)).isTrue();
        assertThat(strictRead(full, key)).isEqualTo("v");
    }
}
