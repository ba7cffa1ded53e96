package dev.minidynamo.store.storage.wal;

import static dev.minidynamo.store.storage.wal.LogFixture.text;
import static dev.minidynamo.store.storage.wal.LogFixture.texts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimDisk.Operation;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What a log promises while its disk works, and what it does when the disk does not. */
class SegmentedLogTest {

    @Test
    @DisplayName("P1: what was acknowledged is there again after a power loss")
    void whatWasAcknowledgedSurvivesAPowerLoss() {
        LogFixture fixture = new LogFixture(1).open();
        List<String> written = texts("a", 200);
        assertThat(fixture.appendAll(written)).isEqualTo(written);
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(written);
        assertThat(fixture.recovery().damage()).isEmpty();
    }

    @Test
    void aRecordIsReadAtItsReportedPosition() {
        LogFixture fixture = new LogFixture(2).open();
        fixture.appendAll(texts("record", 3));
        ByteBuffer payload =
                Objects.requireNonNull(
                        fixture.log().read(fixture.positions.get(1), fixture.frames.get(1)));
        assertThat(text(payload)).isEqualTo("record1");
        assertThat(fixture.log().read(fixture.positions.get(1) + 1, fixture.frames.get(1)))
                .isNull();
    }

    @Test
    void queuedRecordsShareOneWriteAndOneSync() {
        LogFixture fixture = new LogFixture(3).open();
        fixture.appendAll(texts("a", 64));
        assertThat(fixture.log().status().syncs()).isEqualTo(1);
        assertThat(fixture.log().status().appended()).isEqualTo(64);
    }

    @Test
    void recordsAppendedDuringAWriteFormTheNextBatch() {
        LogFixture fixture = new LogFixture(3).open();
        List<String> outcomes = new ArrayList<>();
        fixture.append("first", outcomes);
        fixture.loop.runFor(0);
        texts("a", 1000).forEach(text -> fixture.append(text, outcomes));
        fixture.loop.runFor(10);
        assertThat(outcomes).hasSize(1001).startsWith("first", "a0").endsWith("a999");
        assertThat(fixture.log().status().syncs()).isEqualTo(2);
    }

    @Test
    void aSingleWriterIsNeverHeldUp() {
        LogFixture fixture = new LogFixture(3).open();
        for (String text : texts("a", 20)) {
            List<String> outcomes = new ArrayList<>();
            fixture.append(text, outcomes);
            fixture.loop.runFor(1);
            assertThat(outcomes).containsExactly(text);
        }
        assertThat(fixture.log().status().syncs()).isEqualTo(20);
    }

    @Test
    void aFullSegmentIsFollowedByTheNextAndAllAreReplayed() {
        LogFixture fixture = new LogFixture(4);
        fixture.options = fixture.options.withSegments(1024, 256);
        fixture.open();
        List<String> written = texts("a record of some length ", 300);
        fixture.appendAll(written);
        assertThat(fixture.log().status().segments()).isGreaterThan(8);
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(written);
        assertThat(fixture.recovery().damage()).isEmpty();
    }

    @Test
    void droppedSegmentsAreGoneForGood() {
        LogFixture fixture = new LogFixture(5);
        fixture.options = fixture.options.withSegments(1024, 0);
        fixture.open();
        fixture.appendAll(texts("a record of some length ", 100));
        long keep = fixture.log().end().segment();
        List<Integer> gone = new ArrayList<>();
        fixture.log().dropBefore(keep, gone::add);
        fixture.loop.runFor(1000);
        assertThat(gone.getFirst()).isPositive();
        fixture.losePower();
        fixture.open();
        assertThat(fixture.replayed.getLast()).isEqualTo("a record of some length 99");
        assertThat(fixture.replayed.size()).isLessThan(40);
        assertThat(fixture.recovery().damage()).isEmpty();
    }

    @Test
    @DisplayName("P10: a failed sync is fatal once, and nothing is acknowledged after it")
    void aFailedSyncIsFatalOnceAndNothingIsAcknowledgedAfterIt() {
        LogFixture fixture = new LogFixture(6).open();
        fixture.appendAll(texts("a", 5));
        fixture.disk.setFaults((operation, path, ordinal) ->
                operation == Operation.SYNC ? new IOException("EIO") : null);
        assertThat(fixture.appendAll(texts("b", 5))).isEmpty();
        fixture.disk.setFaults(SimDisk.NONE);
        assertThat(fixture.appendAll(texts("c", 5))).isEmpty();
        assertThat(fixture.fatal).hasSize(1);
        fixture.losePower();
        assertThat(fixture.open().replayed).startsWith("a0", "a1", "a2", "a3", "a4");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("P9: a full disk refuses, keeps what it has, and takes records again later")
    void aFullDiskRefusesAndRecovers(SimDisk.Full when) {
        LogFixture fixture = new LogFixture(7);
        fixture.disk.setFull(when);
        fixture.options = fixture.options.withSegments(16 << 10, 1024).withReserve(4096);
        fixture.open();
        fixture.loop.runFor(100);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes() + 100);
        List<String> outcomes = fixture.appendAll(texts("a record of some length ", 2000));
        assertThat(outcomes).contains("full");
        fixture.loop.runFor(3000);
        assertThat(fixture.log().status().spaceShort()).isTrue();
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(3000);
        assertThat(fixture.log().status().spaceShort()).isFalse();
        outcomes.addAll(fixture.appendAll(texts("later", 3)));
        outcomes.removeIf("full"::equals);
        assertThat(outcomes).contains("later2");
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(outcomes);
        assertThat(fixture.fatal).isEmpty();
    }

    @Test
    void aRefusedBatchIsCutOffOnlyOnceAfterTheDiskHasSpace() {
        LogFixture fixture = new LogFixture(7).open();
        fixture.appendAll(texts("a", 3));
        int[] resized = {0};
        boolean[] full = {true};
        fixture.disk.setFaults((operation, path, ordinal) -> {
            boolean resizes = operation == Operation.RESIZE && path.endsWith(".seg");
            resized[0] += resizes ? 1 : 0;
            return full[0] && (resizes || operation == Operation.SYNC)
                    ? new DiskFullException("no space left")
                    : null;
        });
        assertThat(fixture.appendAll(List.of("refused"))).containsExactly("full");
        full[0] = false;
        resized[0] = 0;
        fixture.loop.runFor(3_000);
        for (String text : texts("later", 5)) {
            assertThat(fixture.appendAll(List.of(text))).containsExactly(text);
        }
        assertThat(resized[0]).isEqualTo(1);
    }

    /** What was acknowledged before such a sync is written again, as nobody knows what is left. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @DisplayName("P1, P9: a sync that finds the disk full loses nothing that was acknowledged")
    void aSyncThatFindsTheDiskFullLosesNothing(long seed) {
        LogFixture fixture = new LogFixture(seed);
        fixture.options =
                fixture.options.withSync(new SyncMode.Interval(200)).withReserve(16 << 10);
        fixture.open();
        fixture.loop.runFor(300);
        fixture.disk.setFull(SimDisk.Full.SYNC);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        List<String> outcomes = fixture.appendAll(texts("a", 50));
        assertThat(outcomes).containsExactlyElementsOf(texts("a", 50));
        fixture.loop.runFor(1_000);
        assertThat(fixture.log().durable().sequence()).isEqualTo(50);
        assertThat(fixture.log().status().spaceShort()).isTrue();
        assertThat(fixture.appendAll(List.of("b"))).containsExactly("full");
        assertThat(fixture.fatal).isEmpty();
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(outcomes);
    }

    /** A store takes an unreadable record for a damaged one, and its compaction then drops it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @DisplayName("P1, P9: acknowledged records stay readable while their sync finds the disk full")
    void recordsStayReadableWhileTheirSyncFails(long seed) {
        LogFixture fixture = logWhoseSyncsFindTheDiskFull(new LogFixture(seed));
        List<String> acknowledged = new ArrayList<>(fixture.appendAll(texts("a", 25)));
        acknowledged.addAll(fixture.appendAll(texts("b", 25)));
        fixture.disk.setFaults((operation, path, _) ->
                operation == Operation.WRITE ? new DiskFullException(path) : null);

        for (int sync = 0; sync < 5; sync++) {
            fixture.loop.runFor(200);
            assertThat(fixture.log().durable().sequence()).isZero();
            for (int i = 0; i < 50; i++) {
                ByteBuffer payload =
                        fixture.log().read(fixture.positions.get(i), fixture.frames.get(i));
                assertThat(payload).isNotNull();
                assertThat(text(payload)).isEqualTo(acknowledged.get(i));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @DisplayName("P1, P9: records whose sync has found the disk full outlive the process")
    void recordsOutliveAKillAfterTheirSyncFailed(long seed) {
        LogFixture fixture = logWhoseSyncsFindTheDiskFull(new LogFixture(seed));
        List<String> acknowledged = fixture.appendAll(texts("a", 50));

        for (int kill = 0; kill < 3; kill++) {
            fixture.loop.runFor(300);
            fixture.killProcess();
            assertThat(fixture.open().replayed).isEqualTo(acknowledged);
        }
    }

    @Test
    @Tag("slow")
    @DisplayName(
            "P1, P12: a log acknowledges no more unsynced records than a start keeps in memory")
    void unsyncedRecordsHaveALimit() {
        LogFixture fixture = new LogFixture(1);
        fixture.options = fixture.options.withSegments(64 << 20, 16 << 10);
        logWhoseSyncsFindTheDiskFull(fixture);
        List<String> mebibyte = List.of("x".repeat(1 << 20));

        long acknowledged =
                Stream.generate(() -> fixture.appendAll(mebibyte))
                        .limit(20)
                        .filter(mebibyte::equals)
                        .count();

        assertThat(acknowledged).isEqualTo(15); // The frame of a record needs room too.
        fixture.killProcess();
        fixture.open();
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(300);
        fixture.losePower();
        assertThat(fixture.open().replayed.size()).isEqualTo(15);
    }

    private static LogFixture logWhoseSyncsFindTheDiskFull(LogFixture fixture) {
        fixture.options = fixture.options.withSync(new SyncMode.Interval(200)).withReserve(0);
        fixture.open();
        fixture.disk.setFull(SimDisk.Full.SYNC);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        return fixture;
    }

    static Stream<Arguments> fullDisksAtAStart() {
        return LongStream.rangeClosed(1, 4)
                .boxed()
                .flatMap(seed ->
                        Stream.of(
                                arguments(seed, SimDisk.Full.SYNC, 0),
                                arguments(seed, SimDisk.Full.SYNC, 32 << 10),
                                arguments(seed, SimDisk.Full.ANY_WRITE, 0)));
    }

    @ParameterizedTest
    @MethodSource("fullDisksAtAStart")
    @DisplayName("P1, P9: a start on a full disk keeps what the killed process had not synced")
    void aStartOnAFullDiskKeepsUnsyncedRecords(long seed, SimDisk.Full full, int reserveBytes) {
        LogFixture fixture = new LogFixture(seed);
        fixture.options =
                fixture.options.withSync(new SyncMode.Interval(200)).withReserve(reserveBytes);
        fixture.open();
        fixture.loop.runFor(300);
        List<String> acknowledged = fixture.appendAll(texts("a", 50));
        fixture.killProcess();
        fixture.disk.setFull(full);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes() - 1);

        fixture.open();
        boolean canSync = full != SimDisk.Full.SYNC || reserveBytes > 0;
        assertThat(fixture.log().durable().sequence()).isEqualTo(canSync ? 50 : 0);
        assertThat(fixture.log().syncedOrRecoveredRecords()).isEqualTo(50);
        assertThat(fixture.log().read(fixture.positions.getLast(), fixture.frames.getLast()))
                .isNotNull();

        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(300);
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(acknowledged);
    }

    @Test
    @DisplayName("P9: a log opens on a disk that has no space to write in place")
    void aLogOpensWithoutSpaceToWriteInPlace() {
        LogFixture fixture = new LogFixture(1);
        fixture.options = fixture.options.withReserve(0);
        fixture.open();
        fixture.appendAll(texts("a", 10));
        fixture.killProcess();
        fixture.disk.setFull(SimDisk.Full.ANY_WRITE);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        assertThat(fixture.open().replayed).isEqualTo(texts("a", 10));
        assertThat(fixture.refused).isNull();
    }

    @Test
    void anIntervalLogAcknowledgesBeforeTheSyncAndSyncsInTime() {
        LogFixture fixture = new LogFixture(8);
        fixture.options = fixture.options.withSync(new SyncMode.Interval(200));
        fixture.open();
        fixture.appendAll(texts("a", 10));
        assertThat(fixture.log().durable().sequence()).isZero();
        fixture.loop.runFor(250);
        assertThat(fixture.log().durable().sequence()).isEqualTo(10);
        fixture.losePower();
        assertThat(fixture.open().replayed).isEqualTo(texts("a", 10));
    }

    @Test
    void aCleanCloseSyncsEverything() {
        LogFixture fixture = new LogFixture(9);
        fixture.options = fixture.options.withSync(new SyncMode.Os());
        fixture.open();
        List<String> done = new ArrayList<>();
        fixture.append("last", done);
        fixture.log().close(() -> done.add("closed"));
        fixture.loop.runFor(1000);
        assertThat(done).containsExactly("last", "closed");
        fixture.losePower();
        assertThat(fixture.open().replayed).containsExactly("last");
    }

    @Test
    @DisplayName("P11: a torn tail is cut although the disk is too full to set it aside")
    void aTornTailIsCutOnAFullDiskToo() {
        LogFixture fixture = new LogFixture(1).open();
        fixture.appendAll(List.of("one", "two"));
        int end = (int) fixture.log().end().offset();
        fixture.killProcess();
        fixture.disk.file("kv/0000000001.seg").scribble(end, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
        fixture.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.MAKE_DIRECTORY && path.equals("quarantine")
                        ? new DiskFullException("no space left")
                        : null);
        fixture.open();
        assertThat(fixture.refused).isNull();
        assertThat(fixture.replayed).containsExactly("one", "two");
    }

    @Test
    void aCopyWhoseLastSegmentEndsTooSoonIsReportedOnce() {
        LogFixture fixture = new LogFixture(1).open();
        fixture.appendAll(List.of("one", "two"));
        fixture.killProcess();
        fixture.open(new LogPosition(1, 100_000, 2), LogPosition.START); // as its snapshot says
        fixture.log().rotate(() -> {});
        fixture.appendAll(List.of("three"));
        fixture.killProcess();
        fixture.open();
        assertThat(fixture.recovery().damage())
                .noneMatch(damage -> damage.why().contains("shorter"));
    }
}
