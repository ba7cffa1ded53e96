package dev.minidynamo.store.storage.state;

import static dev.minidynamo.store.storage.StoreFixture.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.storage.StoreFixture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** A folder that may have missed any removal of tombstones stays known as such. */
class LostHorizonTest {

    private static StoreFixture stoppedStore() {
        StoreFixture fixture = new StoreFixture(1).open();
        fixture.apply("cat", live(1, "meow"));
        fixture.killProcess();
        return fixture;
    }

    @ParameterizedTest(name = "the power fails: {0}")
    @ValueSource(booleans = {false, true})
    void aBackupIsStillABackupAfterACrashAtAnyPointOfItsFirstStart(boolean powerFails) {
        boolean crashed = true;
        for (int operations = 0; crashed; operations++) {
            StoreFixture fixture = stoppedStore();
            List.of("node.json", "kv/horizon").forEach(fixture.disk::remove);
            fixture.disk.crashAtOperation(fixture.disk.operations() + operations);
            crashed = fixture.open().store == null;
            if (powerFails) {
                fixture.losePower();
            } else {
                fixture.killProcess();
            }

            assertThat(fixture.open().store().files().horizon().own())
                    .as("after %d operations", operations)
                    .isEqualTo(Horizon.LOST);
        }
    }

    @Test
    void aDamagedFileIsRememberedAtTheNextStart() {
        StoreFixture fixture = stoppedStore();
        fixture.disk.file("kv/horizon").flipBit(100);
        fixture.open().killProcess();

        assertThat(fixture.open().store().files().horizon().own()).isEqualTo(Horizon.LOST);
    }

    @Test
    void aCrashAfterAConsentDoesNotMakeTheFolderABackup() {
        StoreFixture fixture = stoppedStore().open();
        fixture.store().files().clock().persistAtLeast(StoreFixture.START_MILLIS, () -> {});
        Horizon later = new Horizon(StoreFixture.START_MILLIS + 60 * StoreFixture.MINUTE, 0);
        fixture.store().files().horizon().save(later);
        fixture.loop.runFor(1000);
        fixture.losePower();

        assertThat(fixture.open().store().files().horizon().own()).isEqualTo(later);
    }
}
