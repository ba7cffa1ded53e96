package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.wal.LogPosition;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("P9: a full disk removes dead entries and compacts")
class FullDiskRemovalTest {

    private static final int KEYS = 1_000;

    private final StoreFixture fixture = new StoreFixture(1);

    private void openWithReserve(long bytes) {
        fixture.options =
                fixture.options.withLog(
                        fixture.options.log().withSegments(8 << 10, 0).withReserve(bytes));
        fixture.open().loop.runFor(100);
    }

    private void fillDisk() {
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        assertThat(takesWrites()).isFalse();
    }

    private boolean takesWrites() {
        return fixture.apply("more", StoreFixture.live(9_000, "v")).isStored();
    }

    @Test
    void deletesLeaveRoomToCopyAnOldestSegmentThatIsAllLive() {
        openWithReserve(24 << 10);
        fixture.fill(KEYS, 1);
        fillDisk();

        for (int i = KEYS / 3; i < KEYS; i++) {
            fixture.apply("k" + i, StoreFixture.tombstone(5_000));
        }
        fixture.loop.runFor(StoreFixture.MINUTE);

        assertThat(takesWrites()).isTrue();
    }

    @Test
    void aRemovalWithoutARecordBringsBackAtMostTheTombstone() {
        openWithReserve(24 << 10);
        fixture.fill(KEYS, 1);
        fixture.snapshot();
        fixture.apply("k0", StoreFixture.tombstone(5_000));
        fillDisk();

        removeTheTombstone();
        fixture.losePower();
        assertThat(fixture.open().read("k0")).isEqualTo("deleted");

        fixture.loop.runFor(100);
        removeTheTombstone();
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(5_000);
        fixture.losePower();
        assertThat(fixture.open().read("k0")).isEqualTo("missing");
    }

    @Test
    void aRemovalDuringASnapshotGetsAnotherSnapshot() {
        IndexSnapshotWriter writer = snapshotWriter();
        writer.run(_ -> {});
        writer.markDue();
        awaitEnd(writer);

        assertThat(takesSnapshot(writer)).isTrue();
        assertThat(takesSnapshot(writer)).isFalse();
    }

    @Test
    void aFailedSnapshotOfARemovalIsRepeated() {
        IndexSnapshotWriter writer = snapshotWriter();
        writer.markDue();
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        assertThat(takesSnapshot(writer)).isTrue();
        assertThat(writer.status().lastError()).isNotEmpty();

        fixture.disk.setCapacityBytes(Long.MAX_VALUE);

        assertThat(takesSnapshot(writer)).isTrue();
    }

    private IndexSnapshotWriter snapshotWriter() {
        openWithReserve(24 << 10);
        fixture.fill(KEYS, 1);
        return new IndexSnapshotWriter(
                fixture.store().cells().log(),
                fixture.index(),
                fixture.ports(),
                fixture.options,
                LogPosition.START);
    }

    private boolean takesSnapshot(IndexSnapshotWriter writer) {
        writer.runIfNeeded();
        boolean started = writer.status().running();
        awaitEnd(writer);
        return started;
    }

    private void awaitEnd(IndexSnapshotWriter writer) {
        fixture.loop.runUntil(() -> !writer.status().running(), StoreFixture.MINUTE);
    }

    private void removeTheTombstone() {
        fixture.store().removeDead(StoreFixture.key("k0"), StoreFixture.version(5_000), _ -> {});
        fixture.loop.runFor(100);
        assertThat(fixture.read("k0")).isEqualTo("missing");
    }

    @Test
    void theSmallerReserveOfAnOlderReleaseGrows() {
        openWithReserve(12 << 10);
        fixture.killProcess();
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes() + (16 << 10));

        openWithReserve(24 << 10);

        assertThat(fixture.disk.file("kv/reserve").bytes()).hasSize(24 << 10);
        assertThat(takesWrites()).isTrue();
    }
}
