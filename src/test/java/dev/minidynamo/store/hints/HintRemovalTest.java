package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;
import static dev.minidynamo.store.hints.HintFixture.N3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.hints.HintManager.Loss;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Hints that were delivered, adopted, dropped or given up: none of them comes back. */
@DisplayName("Hints that are gone do not come back (P1, P7)")
@Execution(ExecutionMode.CONCURRENT)
class HintRemovalTest {

    @Test
    @DisplayName("P1: the own store takes what was hinted for a node that left the ring")
    void hintsForANodeThatLeftTheRingAreAdopted() throws IOException {
        HintFixture world = HintFixture.started();
        world.storeMany(N2, 0, 5);
        world.storeMany(N3, 0, 7);
        world.ring = List.of(HintFixture.SELF, N3);
        world.own.full = true;
        world.loop.runFor(20_000);
        assertThat(world.hints().status().count()).isEqualTo(12);
        assertThat(world.hints().holdsOlderThan(Key.utf8("key0"), world.version())).isTrue();
        world.own.full = false;
        world.loop.runFor(6_000);
        assertThat(world.own.held).hasSize(5);
        assertThat(world.hints().status().adopted()).isEqualTo(5);
        assertThat(world.hints().status().count()).isEqualTo(7);
        assertThat(world.disk.list("hints")).containsExactly("n3");
        world.losePower();
        assertThat(world.start()).isTrue();
        assertThat(world.hints().status().count()).isEqualTo(7);
        assertThat(world.disk.paths()).noneMatch(path -> path.startsWith("hints/n2/"));
    }

    @Test
    void whatIsDroppedByHandStaysDropped() {
        HintFixture world = HintFixture.started();
        world.storeMany(N2, 0, 5);
        world.hints().dropAll(N2);
        world.target(N2).alive = true;
        assertThat(world.drained(10_000)).isTrue();
        assertThat(world.target(N2).writes).isZero();
        world.target(N2).alive = false;
        world.loop.runFor(10_000);
        world.storeMany(N2, 5, 8);
        world.losePower();
        world.start();
        assertThat(world.hints().status().count()).isEqualTo(3);
    }

    @Test
    @DisplayName("P7: what was delivered is not on disk any more, where damage could bring it back")
    void nothingDeliveredStaysOnDisk() {
        HintFixture world = HintFixture.started();
        world.storeMany(N2, 0, 10);
        assertThat(onDisk(world)).contains("value7");
        world.target(N2).alive = true;
        assertThat(world.drained(10_000)).isTrue();
        world.loop.runFor(2_000);
        assertThat(onDisk(world)).doesNotContain("value");
        world.target(N2).alive = false;
        world.storeMany(N2, 20, 22);
        world.losePower();
        world.start();
        assertThat(world.hints().status().count()).isEqualTo(2);
    }

    private static String onDisk(HintFixture world) {
        StringBuilder all = new StringBuilder();
        for (String path : world.disk.paths()) {
            all.append(new String(world.disk.file(path).bytes(), StandardCharsets.ISO_8859_1));
        }
        return all.toString();
    }

    @Test
    @DisplayName("P7: a delivery that a full disk refused to note is noted once there is space")
    void aDeliveryIsNotedOnceThereIsSpaceAgain() {
        HintFixture world = ofAFallback();
        fillTheDisk(world);
        world.target(N2).alive = true;
        world.loop.runFor(25_000);
        assertThat(world.target(N2).held).containsKey(Key.utf8("k"));
        assertThat(world.hints().holdsOlderThan(Key.utf8("k"), world.version())).isTrue();
        assertThat(world.target(N2).writes).isLessThan(100);
        world.disk.setCapacityBytes(Long.MAX_VALUE);
        world.loop.runFor(60_000);
        assertDeliversNothingAfterTheGrace(world);
    }

    @Test
    @DisplayName("P7: what was dropped by hand on a full disk is held until that is noted")
    void aDropIsNotedOnceThereIsSpaceAgain() {
        HintFixture world = ofAFallback();
        fillTheDisk(world);
        world.hints().dropAll(N2);
        world.loop.runFor(5_000);
        assertThat(world.hints().holdsOlderThan(Key.utf8("k"), world.version())).isTrue();
        world.disk.setCapacityBytes(Long.MAX_VALUE);
        world.loop.runFor(60_000);
        world.target(N2).alive = true;
        assertDeliversNothingAfterTheGrace(world);
    }

    @Test
    @DisplayName("P7: with interval(T) too, a delivered hint counts as held until that is synced")
    void aDeliveryIsSyncedBeforeAHintCountsAsGone() {
        int gone = 0;
        for (int step = 0; step < 200; step++) {
            HintFixture world = new HintFixture(step);
            world.options = HintOptions.of(true, new SyncMode.Interval(1000));
            world.isReplica = false;
            world.start();
            world.store(N2, "k", world.cell("old"));
            world.loop.runFor(2_000);
            world.target(N2).alive = true;
            for (int i = 0; i < step; i++) {
                world.loop.runOne();
            }
            if (!world.hints().holdsOlderThan(Key.utf8("k"), world.version())) {
                gone++;
                world.target(N2).alive = false;
                world.losePower();
                world.start();
                assertThat(world.hints().find(Key.utf8("k"))).as("after %s steps", step).isNull();
            }
        }
        assertThat(gone).isPositive();
    }

    /** Leaves a hint for k on a disk that takes nothing more, and has no reserve. */
    private static void fillTheDisk(HintFixture world) {
        world.store(N2, "k", world.cell("old"));
        world.disk.setCapacityBytes(world.disk.usedBytes());
        Cell large = world.cell("x".repeat(10_000));
        while (!world.store(N2, "x", large).isRefusal(Reason.DISK_FULL)) {
            large = world.cell("x".repeat(10_000)); // the space taken ahead is used up
        }
        world.disk.setCapacityBytes(world.disk.usedBytes());
    }

    @Test
    @DisplayName("P7: a hint that could not be read once does not come back after the grace")
    void aHintGivenUpAsDamagedDoesNotComeBack() {
        HintFixture world = ofAFallback();
        world.store(N2, "k", world.cell("old"));
        int[] failures = {1};
        world.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.READ
                                && path.startsWith("hints/n2/")
                                && failures[0]-- > 0
                        ? new IOException("Input/output error")
                        : null);
        world.hints().find(Key.utf8("k"));
        assertThat(world.lost(Loss.DAMAGED)).isEqualTo(1);
        world.loop.runFor(60_000);
        world.target(N2).alive = true;
        assertDeliversNothingAfterTheGrace(world);
    }

    /** Its hints do not become too old, since nobody but it may hold the write. */
    private static HintFixture ofAFallback() {
        HintFixture world = new HintFixture(1);
        world.isReplica = false;
        world.start();
        return world;
    }

    private static void assertDeliversNothingAfterTheGrace(HintFixture world) {
        world.wallOffsetMillis += 12 * 86_400_000L;
        assertThat(world.hints().holdsOlderThan(Key.utf8("k"), world.version())).isFalse();
        world.target(N2).held.clear(); // the delete that covered it is reaped
        world.kill();
        world.start();
        world.loop.runFor(20_000);
        assertThat(world.target(N2).held).isEmpty();
    }
}
