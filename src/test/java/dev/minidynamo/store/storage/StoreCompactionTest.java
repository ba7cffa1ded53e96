package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When compaction begins, and how much it copies. */
class StoreCompactionTest {

    private static final long COMPACT_FROM = 128 << 10;

    private final StoreFixture rig = new StoreFixture(1);

    @BeforeEach
    void openWithSmallSegments() {
        rig.options =
                rig.options
                        .withLog(rig.options.log().withSegments(32 << 10, 1024))
                        .withUpkeep(new Maintenance(1 << 30, Long.MAX_VALUE, COMPACT_FROM, 5));
        rig.open();
    }

    @Test
    @DisplayName("a log that is small is not compacted, however much of it is dead")
    void aSmallLogIsLeftAlone() {
        for (long round = 0; rig.store().status().log().bytes() < COMPACT_FROM - 16_000; round++) {
            rig.fill(100, round * 100);
            rig.loop.runFor(20);
        }
        assertThat(rig.deadShare()).isGreaterThan(0.8);
        assertThat(rig.store().status().compaction().segments()).isZero();
    }

    @Test
    @DisplayName(
            "few keys that are overwritten for long cost a copy for every fourth write or less")
    void compactionCopiesLittleOfASmallStore() {
        for (long round = 0; round < 500; round++) {
            rig.fill(200, round * 200);
            rig.loop.runFor(20);
        }
        StoreStatus status = rig.store().status();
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
        rig.disk.setCapacityBytes(kibibytes << 10);
        Reply last = new Reply.Written();
        for (int i = 0; i < 5_000 && last instanceof Reply.Written; i++) {
            last = rig.apply("k" + i % 50, StoreFixture.live(i, "a value of some length"));
        }
        assertThat(last).matches(r -> r.isRefusal(Reason.DISK_FULL));
        assertThat(rig.store().status().log().bytes()).isLessThan(COMPACT_FROM);
        rig.loop.runUntil(() -> rig.store().status().compaction().segments() > 0, StoreFixture.MINUTE);
        rig.loop.runFor(3000);
        assertThat(rig.apply("k1", StoreFixture.live(10_000, "x"))).isEqualTo(new Reply.Written());
        assertThat(rig.fatal).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 20})
    @DisplayName("compaction of a log with next to nothing in it ends, and writes next to nothing")
    void compactionEndsHoweverLittleIsLive(int deleted) {
        for (int i = 0; i < deleted; i++) {
            rig.apply("k" + i, StoreFixture.live(1, "a value of some length"));
            rig.apply("k" + i, StoreFixture.tombstone(2));
        }
        long before = rig.disk.operations();
        assertThat(rig.compact()).isNotEmpty();
        rig.loop.runFor(10_000);
        assertThat(rig.disk.operations() - before).isLessThan(200);
        assertThat(rig.store().status().compaction().segments()).isLessThanOrEqualTo(2);
        assertThat(rig.store().status().tombstones()).isEqualTo(deleted);
    }

    @Test
    @DisplayName("P9: on a full disk too, a log with one delete in it is not compacted for ever")
    void compactionEndsOnAFullDisk() {
        rig.disk.setCapacityBytes(20 << 10);
        Reply last = new Reply.Written();
        for (int i = 0; i < 5_000 && last instanceof Reply.Written; i++) {
            last = rig.apply("k", StoreFixture.live(i, "a value of some length"));
        }
        rig.apply("k", StoreFixture.tombstone(10_000));
        rig.loop.runFor(10_000);
        long before = rig.store().status().compaction().segments();
        rig.loop.runFor(60_000);
        assertThat(rig.store().status().compaction().segments()).isEqualTo(before);
    }
}
