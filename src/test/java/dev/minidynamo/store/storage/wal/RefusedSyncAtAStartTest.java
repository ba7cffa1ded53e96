package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** P1, P9. A log starts on a full disk that refuses the sync of what the last process wrote. */
class RefusedSyncAtAStartTest {

    @ParameterizedTest(name = "sync=always: {0}, a sector is unreadable: {1}")
    @CsvSource({"false, false", "false, true", "true, false"})
    void onlySyncedRecordsCountAsDurable(boolean always, boolean unreadable) {
        LogFixture fixture = new LogFixture(1);
        // With sync=always, a kill between a write and its sync leaves such records too.
        fixture.options = fixture.options.withSync(new SyncMode.Interval(200)).withReserve(0);
        fixture.open().appendAll(LogFixture.texts("a".repeat(400), 20));
        fixture.loop.runFor(300);
        fixture.appendAll(LogFixture.texts("b".repeat(400), 50));
        fixture.killProcess();
        if (always) {
            fixture.options = fixture.options.withSync(SyncMode.ALWAYS);
        }
        if (unreadable) {
            fixture.disk.paths().stream()
                    .filter(path -> path.endsWith(".seg"))
                    .forEach(path -> fixture.disk.file(path).makeSectorUnreadable(5_000));
        }
        fixture.disk.setFull(SimDisk.Full.SYNC);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes() - 1);

        long durable = fixture.open().log().durable().sequence();
        assertThat(fixture.disk.refusedSyncs()).isPositive();
        assertThat(durable).isLessThanOrEqualTo(20);
        assertThat(fixture.log().owesSync()).isEqualTo(always);

        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(2_000);
        assertThat(fixture.log().durable()).isEqualTo(fixture.log().end());
        fixture.losePower();
        assertThat(fixture.open().log().end().sequence()).isEqualTo(70);
    }
}
