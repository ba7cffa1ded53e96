package dev.minidynamo.store.storage.wal;

import static dev.minidynamo.store.storage.wal.LogFixture.text;
import static dev.minidynamo.store.storage.wal.LogFixture.texts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimDisk.Operation;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What a log promises while its disk works, and what it does when the disk does not. */
class SegmentedLogTest {

    @Test
    @DisplayName("P1: what was acknowledged is there again after a power loss")
    void whatWasAcknowledgedSurvivesAPowerLoss() {
        LogFixture rig = new LogFixture(1).open();
        List<String> written = texts("a", 200);
        assertThat(rig.appendAll(written)).isEqualTo(written);
        rig.losePower();
        assertThat(rig.open().replayed).isEqualTo(written);
        assertThat(rig.recovery().damage()).isEmpty();
    }

    @Test
    void aRecordIsReadAtThePlaceThatWasTold() {
        LogFixture rig = new LogFixture(2).open();
        rig.appendAll(texts("record", 3));
        ByteBuffer payload =
                Objects.requireNonNull(rig.log().read(rig.positions.get(1), rig.frames.get(1)));
        assertThat(text(payload)).isEqualTo("record1");
        assertThat(rig.log().read(rig.positions.get(1) + 1, rig.frames.get(1))).isNull();
    }

    @Test
    void whatWaitsTogetherIsOneWriteAndOneSync() {
        LogFixture rig = new LogFixture(3).open();
        rig.appendAll(texts("a", 64));
        assertThat(rig.log().status().syncs()).isEqualTo(1);
        assertThat(rig.log().status().appended()).isEqualTo(64);
    }

    @Test
    void whatComesDuringAWriteIsTheNextBatch() {
        LogFixture rig = new LogFixture(3).open();
        List<String> outcomes = new ArrayList<>();
        rig.append("first", outcomes);
        rig.loop.runFor(0);
        texts("a", 1000).forEach(text -> rig.append(text, outcomes));
        rig.loop.runFor(10);
        assertThat(outcomes).hasSize(1001).startsWith("first", "a0").endsWith("a999");
        assertThat(rig.log().status().syncs()).isEqualTo(2);
    }

    @Test
    void aSingleWriterIsNeverHeldUp() {
        LogFixture rig = new LogFixture(3).open();
        for (String text : texts("a", 20)) {
            List<String> outcomes = new ArrayList<>();
            rig.append(text, outcomes);
            rig.loop.runFor(1);
            assertThat(outcomes).containsExactly(text);
        }
        assertThat(rig.log().status().syncs()).isEqualTo(20);
    }

    @Test
    void aFullSegmentIsFollowedByTheNextAndAllAreReplayed() {
        LogFixture rig = new LogFixture(4);
        rig.options = rig.options.withSegments(1024, 256);
        rig.open();
        List<String> written = texts("a record of some length ", 300);
        rig.appendAll(written);
        assertThat(rig.log().status().segments()).isGreaterThan(8);
        rig.losePower();
        assertThat(rig.open().replayed).isEqualTo(written);
        assertThat(rig.recovery().damage()).isEmpty();
    }

    @Test
    void droppedSegmentsAreGoneForGood() {
        LogFixture rig = new LogFixture(5);
        rig.options = rig.options.withSegments(1024, 0);
        rig.open();
        rig.appendAll(texts("a record of some length ", 100));
        long keep = rig.log().end().segment();
        List<Integer> gone = new ArrayList<>();
        rig.log().dropBefore(keep, gone::add);
        rig.loop.runFor(1000);
        assertThat(gone.getFirst()).isPositive();
        rig.losePower();
        rig.open();
        assertThat(rig.replayed.getLast()).isEqualTo("a record of some length 99");
        assertThat(rig.replayed.size()).isLessThan(40);
        assertThat(rig.recovery().damage()).isEmpty();
    }

    @Test
    @DisplayName("P10: a failed sync is fatal once, and nothing is acknowledged after it")
    void aFailedSyncIsFatalOnceAndNothingIsAcknowledgedAfterIt() {
        LogFixture rig = new LogFixture(6).open();
        rig.appendAll(texts("a", 5));
        rig.disk.setFaults((operation, path, ordinal) ->
                operation == Operation.SYNC ? new IOException("EIO") : null);
        assertThat(rig.appendAll(texts("b", 5))).isEmpty();
        rig.disk.setFaults(SimDisk.NONE);
        assertThat(rig.appendAll(texts("c", 5))).isEmpty();
        assertThat(rig.fatal).hasSize(1);
        rig.losePower();
        assertThat(rig.open().replayed).startsWith("a0", "a1", "a2", "a3", "a4");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("P9: a full disk refuses, keeps what it has, and takes records again later")
    void aFullDiskRefusesAndRecovers(SimDisk.Full when) {
        LogFixture rig = new LogFixture(7);
        rig.disk.setFull(when);
        rig.options = rig.options.withSegments(16 << 10, 1024).withReserve(4096);
        rig.open();
        rig.loop.runFor(100);
        rig.disk.setCapacityBytes(rig.disk.usedBytes() + 100);
        List<String> outcomes = rig.appendAll(texts("a record of some length ", 2000));
        assertThat(outcomes).contains("full");
        rig.loop.runFor(3000);
        assertThat(rig.log().status().spaceShort()).isTrue();
        rig.disk.setCapacityBytes(Long.MAX_VALUE);
        rig.loop.runFor(3000);
        assertThat(rig.log().status().spaceShort()).isFalse();
        outcomes.addAll(rig.appendAll(texts("later", 3)));
        outcomes.removeIf("full"::equals);
        assertThat(outcomes).contains("later2");
        rig.losePower();
        assertThat(rig.open().replayed).isEqualTo(outcomes);
        assertThat(rig.fatal).isEmpty();
    }

    @Test
    void aRefusedBatchIsCutOffOnlyOnceAfterTheDiskHasSpace() {
        LogFixture rig = new LogFixture(7).open();
        rig.appendAll(texts("a", 3));
        int[] resized = {0};
        boolean[] full = {true};
        rig.disk.setFaults((operation, path, ordinal) -> {
            boolean resizes = operation == Operation.RESIZE && path.endsWith(".seg");
            resized[0] += resizes ? 1 : 0;
            return full[0] && (resizes || operation == Operation.SYNC)
                    ? new DiskFullException("no space left")
                    : null;
        });
        assertThat(rig.appendAll(List.of("refused"))).containsExactly("full");
        full[0] = false;
        resized[0] = 0;
        rig.loop.runFor(3_000);
        for (String text : texts("later", 5)) {
            assertThat(rig.appendAll(List.of(text))).containsExactly(text);
        }
        assertThat(resized[0]).isEqualTo(1);
    }

    /** What was acknowledged before such a sync is written again, as nobody knows what is left. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @DisplayName("P1, P9: a sync that finds the disk full loses nothing that was acknowledged")
    void aSyncThatFindsTheDiskFullLosesNothing(long seed) {
        LogFixture rig = new LogFixture(seed);
        rig.options = rig.options.withSync(new SyncMode.Interval(200)).withReserve(16 << 10);
        rig.open();
        rig.loop.runFor(300);
        rig.disk.setFull(SimDisk.Full.SYNC);
        rig.disk.setCapacityBytes(rig.disk.usedBytes());
        List<String> outcomes = rig.appendAll(texts("a", 50));
        assertThat(outcomes).containsExactlyElementsOf(texts("a", 50));
        rig.loop.runFor(1_000);
        assertThat(rig.log().durable().sequence()).isEqualTo(50);
        assertThat(rig.log().status().spaceShort()).isTrue();
        assertThat(rig.appendAll(List.of("b"))).containsExactly("full");
        assertThat(rig.fatal).isEmpty();
        rig.losePower();
        assertThat(rig.open().replayed).isEqualTo(outcomes);
    }

    @Test
    @DisplayName("P9: a log opens on a disk that has no space to write in place")
    void aLogOpensWithoutSpaceToWriteInPlace() {
        LogFixture rig = new LogFixture(1);
        rig.options = rig.options.withReserve(0);
        rig.open();
        rig.appendAll(texts("a", 10));
        rig.killProcess();
        rig.disk.setFull(SimDisk.Full.ANY_WRITE);
        rig.disk.setCapacityBytes(rig.disk.usedBytes());
        assertThat(rig.open().replayed).isEqualTo(texts("a", 10));
        assertThat(rig.refused).isNull();
    }

    @Test
    void anIntervalLogAcknowledgesBeforeTheSyncAndSyncsInTime() {
        LogFixture rig = new LogFixture(8);
        rig.options = rig.options.withSync(new SyncMode.Interval(200));
        rig.open();
        rig.appendAll(texts("a", 10));
        assertThat(rig.log().durable().sequence()).isZero();
        rig.loop.runFor(250);
        assertThat(rig.log().durable().sequence()).isEqualTo(10);
        rig.losePower();
        assertThat(rig.open().replayed).isEqualTo(texts("a", 10));
    }

    @Test
    void aCleanCloseSyncsEverything() {
        LogFixture rig = new LogFixture(9);
        rig.options = rig.options.withSync(new SyncMode.Os());
        rig.open();
        List<String> done = new ArrayList<>();
        rig.append("last", done);
        rig.log().close(() -> done.add("closed"));
        rig.loop.runFor(1000);
        assertThat(done).containsExactly("last", "closed");
        rig.losePower();
        assertThat(rig.open().replayed).containsExactly("last");
    }

    @Test
    @DisplayName("P11: a torn tail is cut although the disk is too full to set it aside")
    void aTornTailIsCutOnAFullDiskToo() {
        LogFixture rig = new LogFixture(1).open();
        rig.appendAll(List.of("one", "two"));
        int end = (int) rig.log().end().offset();
        rig.killProcess();
        rig.disk.file("kv/0000000001.seg").scribble(end, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
        rig.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.MAKE_DIRECTORY && path.equals("quarantine")
                        ? new DiskFullException("no space left")
                        : null);
        rig.open();
        assertThat(rig.refused).isNull();
        assertThat(rig.replayed).containsExactly("one", "two");
    }

    @Test
    void aCopyWhoseLastSegmentEndsTooSoonIsReportedOnce() {
        LogFixture rig = new LogFixture(1).open();
        rig.appendAll(List.of("one", "two"));
        rig.killProcess();
        rig.open(new LogPosition(1, 100_000, 2), LogPosition.START); // as its snapshot says
        rig.log().rotate(() -> {});
        rig.appendAll(List.of("three"));
        rig.killProcess();
        rig.open();
        assertThat(rig.recovery().damage()).noneMatch(damage -> damage.why().contains("shorter"));
    }
}
