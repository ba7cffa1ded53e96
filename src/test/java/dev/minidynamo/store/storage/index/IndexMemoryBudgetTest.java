package dev.minidynamo.store.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.StoreFixture;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("More keys than the memory holds (P9)")
class IndexMemoryBudgetTest {

    private static final int KEYS = 100;

    private final StoreFixture fixture = new StoreFixture(1);

    /** Opens the store anew, with memory for the keys that it has by then and no more. */
    private void openFull() {
        fixture.options =
                fixture.options.withIndexBytes(fixture.store().upkeep().space().indexBytes());
        fixture.killProcess();
        fixture.open();
    }

    @Test
    void newKeysAreRefusedAndEverythingElseGoesOn() {
        fixture.open().fill(KEYS, 1);
        openFull();

        assertThat(fixture.apply("new", StoreFixture.live(1_000, "v")))
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        full -> {
                            assertThat(full.reason()).isEqualTo(Reason.DISK_FULL);
                            assertThat(full.detail()).isEqualTo("the memory for keys is full");
                        });
        assertThat(fixture.read("k0")).isEqualTo("value of k0");
        assertThat(fixture.apply("k0", StoreFixture.live(1_000, "next")))
                .isInstanceOf(Reply.Written.class);
        assertThat(fixture.apply("k1", StoreFixture.tombstone(1_000)))
                .isInstanceOf(Reply.Written.class);
        assertThat(fixture.snapshot()).startsWith("Wrote");
        assertThat(fixture.compact()).startsWith("Compacted");
        fixture.killProcess();
        assertThat(fixture.open().read("k0")).isEqualTo("next");
    }

    @Test
    void aDeleteOfAnUnknownKeyFindsRoomForAWhile() {
        fixture.open().fill(KEYS, 1);
        openFull();
        int deletes = 0;
        while (fixture.apply("unknown" + deletes, StoreFixture.tombstone(1_000)).isStored()) {
            deletes++;
        }
        assertThat(deletes).isBetween(KEYS / 16, KEYS / 4);
    }

    @Test
    void whatIsGivenUpMakesRoom() {
        fixture.open().fill(KEYS, 1);
        openFull();
        for (int i = 0; i < 5; i++) {
            fixture.giveUp("k" + i, StoreFixture.version(1 + i));
        }
        assertThat(fixture.apply("new", StoreFixture.live(1_000, "v")))
                .isInstanceOf(Reply.Written.class);
    }
}
