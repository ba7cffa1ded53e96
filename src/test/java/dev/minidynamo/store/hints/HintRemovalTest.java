package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;
import static dev.minidynamo.store.hints.HintFixture.N3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.hints.HintManager.Loss;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Hints that were delivered, adopted, dropped or given up: none of them comes back. */
@DisplayName("Hints that are gone do not come back (P1, P7)")
@Execution(ExecutionMode.CONCURRENT)
class HintRemovalTest {

    @Test
    @DisplayName("P1: the own store takes what was hinted for a node that left the ring")
    void hintsForANodeThatLeftTheRingAreAdopted() throws IOException {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 5);
        fixture.storeMany(N3, 0, 7);
        fixture.setMembers(HintFixture.SELF, N3);
        fixture.own.full = true;
        fixture.loop.runFor(20_000);
        assertThat(fixture.hints().status().count()).isEqualTo(12);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("key0"), fixture.version())).isTrue();
        fixture.own.full = false;
        fixture.loop.runFor(6_000);
        assertThat(fixture.own.held).hasSize(5);
        assertThat(fixture.hints().status().adopted()).isEqualTo(5);
        assertThat(fixture.hints().status().count()).isEqualTo(7);
        assertThat(fixture.disk.list("hints")).containsExactly("n3");
        assertThat(fixture.hints().ended()).containsEntry(N2, new EndedHints(0, 0, 0, 5));
        fixture.losePower();
        assertThat(fixture.start()).isTrue();
        assertThat(fixture.hints().status().count()).isEqualTo(7);
        assertThat(fixture.disk.paths()).noneMatch(path -> path.startsWith("hints/n2/"));
    }

    @Test
    void aHintWhoseValueMayHaveBeenDeletedEndsAsExpired() {
        HintFixture fixture = HintFixture.started();
        Cell outdated = fixture.cell("outdated");
        fixture.store(N2, "k", outdated);

        KeyCell hint = new KeyCell(Key.utf8("k"), outdated);
        fixture.hints().all().forEach(hints -> hints.drop(hint, _ -> {}));

        assertThat(fixture.drained(10_000)).isTrue();
        fixture.loop.runFor(1_000);
        assertThat(fixture.hints().ended()).containsEntry(N2, new EndedHints(0, 0, 1, 0));
    }

    @Test
    void hintsThatAnOperatorDropsStayDropped() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 5);
        fixture.hints().dropAll(N2);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(10_000)).isTrue();
        assertThat(fixture.target(N2).writes).isZero();
        assertThat(fixture.hints().ended()).containsEntry(N2, new EndedHints(0, 5, 0, 0));
        fixture.target(N2).alive = false;
        fixture.loop.runFor(10_000);
        fixture.storeMany(N2, 5, 8);
        fixture.losePower();
        fixture.start();
        assertThat(fixture.hints().status().count()).isEqualTo(3);
    }

    @Test
    @DisplayName("P7: what was delivered is not on disk any more, where damage could bring it back")
    void nothingDeliveredStaysOnDisk() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 10);
        assertThat(onDisk(fixture)).contains("value7");
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(10_000)).isTrue();
        fixture.loop.runFor(2_000);
        assertThat(onDisk(fixture)).doesNotContain("value");
        fixture.target(N2).alive = false;
        fixture.storeMany(N2, 20, 22);
        fixture.losePower();
        fixture.start();
        assertThat(fixture.hints().status().count()).isEqualTo(2);
    }

    private static String onDisk(HintFixture fixture) {
        StringBuilder all = new StringBuilder();
        for (String path : fixture.disk.paths()) {
            all.append(new String(fixture.disk.file(path).bytes(), StandardCharsets.ISO_8859_1));
        }
        return all.toString();
    }

    @Test
    @DisplayName("P7: a delivery that a full disk refused to note is noted once there is space")
    void aDeliveryIsNotedOnceThereIsSpaceAgain() {
        HintFixture fixture = ofAFallback();
        fillTheDisk(fixture);
        fixture.target(N2).alive = true;
        fixture.loop.runFor(25_000);
        assertThat(fixture.target(N2).held).containsKey(Key.utf8("k"));
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        assertThat(fixture.target(N2).writes).isLessThan(100);
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(60_000);
        assertDeliversNothingAfterTheGrace(fixture);
    }

    @Test
    @DisplayName("P7: what was dropped by hand on a full disk is held until that is noted")
    void aDropIsNotedOnceThereIsSpaceAgain() {
        HintFixture fixture = ofAFallback();
        fillTheDisk(fixture);
        fixture.hints().dropAll(N2);
        fixture.loop.runFor(5_000);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(60_000);
        fixture.target(N2).alive = true;
        assertDeliversNothingAfterTheGrace(fixture);
    }

    @Test
    @DisplayName("P7: with interval(T) too, a delivered hint counts as held until that is synced")
    @Tag("slow")
    void aDeliveryIsSyncedBeforeAHintCountsAsGone() {
        int gone = 0;
        for (int step = 0; step < 200; step++) {
            HintFixture fixture = new HintFixture(step);
            fixture.options = HintOptions.of(true, new SyncMode.Interval(1000));
            fixture.isReplica = false;
            fixture.start();
            fixture.store(N2, "k", fixture.cell("old"));
            fixture.loop.runFor(2_000);
            fixture.target(N2).alive = true;
            for (int i = 0; i < step; i++) {
                fixture.loop.runOne();
            }
            if (!fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())) {
                gone++;
                fixture.target(N2).alive = false;
                fixture.losePower();
                fixture.start();
                assertThat(fixture.hints().find(Key.utf8("k"))).as("after %s steps", step).isNull();
            }
        }
        assertThat(gone).isPositive();
    }

    /** Leaves a hint for k on a disk that takes nothing more, and has no reserve. */
    private static void fillTheDisk(HintFixture fixture) {
        fixture.store(N2, "k", fixture.cell("old"));
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        Cell large = fixture.cell("x".repeat(10_000));
        while (!fixture.store(N2, "x", large).isRefusal(Reason.DISK_FULL)) {
            large = fixture.cell("x".repeat(10_000)); // the space taken ahead is used up
        }
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
    }

    @Test
    @DisplayName("P7: a hint that could not be read once does not come back after the grace")
    void aHintGivenUpAsDamagedDoesNotComeBack() {
        HintFixture fixture = ofAFallback();
        fixture.store(N2, "k", fixture.cell("old"));
        int[] failures = {1};
        fixture.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.READ
                                && path.startsWith("hints/n2/")
                                && failures[0]-- > 0
                        ? new IOException("Input/output error")
                        : null);
        fixture.hints().find(Key.utf8("k"));
        assertThat(fixture.lost(Loss.DAMAGED)).isEqualTo(1);
        assertThat(fixture.hints().ended()).containsEntry(N2, new EndedHints(0, 1, 0, 0));
        fixture.loop.runFor(60_000);
        fixture.target(N2).alive = true;
        assertDeliversNothingAfterTheGrace(fixture);
    }

    /** Its hints do not become too old, since nobody but it may hold the write. */
    private static HintFixture ofAFallback() {
        HintFixture fixture = new HintFixture(1);
        fixture.isReplica = false;
        fixture.start();
        return fixture;
    }

    private static void assertDeliversNothingAfterTheGrace(HintFixture fixture) {
        fixture.wallOffsetMillis += 12 * 86_400_000L;
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isFalse();
        fixture.target(N2).held.clear(); // the delete that covered it is reaped
        fixture.kill();
        fixture.start();
        fixture.loop.runFor(20_000);
        assertThat(fixture.target(N2).held).isEmpty();
    }
}
