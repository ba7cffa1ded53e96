package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When compaction begins, and how much it copies. */
@Execution(ExecutionMode.CONCURRENT)
class StoreCompactionTest {

    private static final long COMPACT_FROM = 128 << 10;

    private final StoreFixture fixture = new StoreFixture(1);

    @BeforeEach
    void openWithSmallSegments() {
        fixture.options =
                fixture.options
                        .withLog(fixture.options.log().withSegments(32 << 10, 1024))
                        .withMaintenance(new Maintenance(1 << 30, Long.MAX_VALUE, COMPACT_FROM, 5));
        fixture.open();
    }

    @Test
    @DisplayName("a log that is small is not compacted, however much of it is dead")
    void aSmallLogIsLeftAlone() {
        for (long round = 0;
                fixture.store().status().log().bytes() < COMPACT_FROM - 16_000;
                round++) {
            fixture.fill(100, round * 100);
            fixture.loop.runFor(20);
        }
        assertThat(fixture.deadShare()).isGreaterThan(0.8);
        assertThat(fixture.store().status().compaction().segments()).isZero();
    }

    @Test
    @DisplayName(
            "few keys that are overwritten for long cost a copy for every fourth write or less")
    void compactionCopiesLittleOfASmallStore() {
        for (long round = 0; round < 500; round++) {
            fixture.fill(200, round * 200);
            fixture.loop.runFor(20);
        }
        StoreStatus status = fixture.store().status();
        long written = 500 * status.liveBytes();
        assertThat(status.compaction().segments()).isGreaterThan(20);
        assertThat(status.compaction().movedBytes()).isLessThan(written / 4);
        assertThat(status.log().bytes()).isLessThan(2 * COMPACT_FROM);
    }

    /** With 40 KiB there is but one segment yet. */
    @ParameterizedTest
    @ValueSource(longs = {40, 80})
    @DisplayName("P9: on a full disk a small log is compacted too, and then takes writes again")
    void aFullDiskIsReasonEnough(long kibibytes) {
        fixture.disk.setCapacityBytes(kibibytes << 10);
        Reply last = new Reply.Written();
        for (int i = 0; i < 5_000 && last instanceof Reply.Written; i++) {
            last = fixture.apply("k" + i % 50, StoreFixture.live(i, "a value of some length"));
        }
        assertThat(last).matches(r -> r.isRefusal(Reason.DISK_FULL));
        assertThat(fixture.store().status().log().bytes()).isLessThan(COMPACT_FROM);
        fixture.loop.runUntil(
                () -> fixture.store().status().compaction().segments() > 0, StoreFixture.MINUTE);
        fixture.loop.runFor(3000);
        assertThat(fixture.apply("k1", StoreFixture.live(10_000, "x")))
                .isEqualTo(new Reply.Written());
        assertThat(fixture.fatal).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 20})
    @DisplayName("compaction of a log with next to nothing in it ends, and writes next to nothing")
    void compactionEndsHoweverLittleIsLive(int deleted) {
        for (int i = 0; i < deleted; i++) {
            fixture.apply("k" + i, StoreFixture.live(1, "a value of some length"));
            fixture.apply("k" + i, StoreFixture.tombstone(2));
        }
        long before = fixture.disk.operations();
        assertThat(fixture.compact()).isNotEmpty();
        fixture.loop.runFor(10_000);
        assertThat(fixture.disk.operations() - before).isLessThan(200);
        assertThat(fixture.store().status().compaction().segments()).isLessThanOrEqualTo(2);
        assertThat(fixture.store().status().tombstones()).isEqualTo(deleted);
    }

    @Test
    @DisplayName("P9: on a full disk too, a log with one delete in it is not compacted for ever")
    void compactionEndsOnAFullDisk() {
        fixture.disk.setCapacityBytes(20 << 10);
        Reply last = new Reply.Written();
        for (int i = 0; i < 5_000 && last instanceof Reply.Written; i++) {
            last = fixture.apply("k", StoreFixture.live(i, "a value of some length"));
        }
        fixture.apply("k", StoreFixture.tombstone(10_000));
        fixture.loop.runFor(10_000);
        long before = fixture.store().status().compaction().segments();
        fixture.loop.runFor(60_000);
        assertThat(fixture.store().status().compaction().segments()).isEqualTo(before);
    }
}
