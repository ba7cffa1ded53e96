package dev.minidynamo.store.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.storage.SpaceUsage;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.records.CellRecord;

import org.junit.jupiter.api.Test;

class KeyIndexSpaceTest {

    @Test
    void theDeletedKeysOfADemonstrationCostLittle() {
        KeyIndex index = new KeyIndex();
        for (int i = 0; i < 100_000; i++) {
            index.put(
                    CellRecord.of(
                            Key.utf8("sample/customers/europe/" + i), StoreFixture.tombstone(1)),
                    0,
                    70);
        }
        EntryTotals dead = index.dead(0);
        SpaceUsage space =
                new SpaceUsage(
                        index.bytes(),
                        112 << 20,
                        index.bytesOf(dead),
                        index.liveBytes(),
                        dead.recordBytes(),
                        false);

        assertThat(space.deadIndexBytes()).isEqualTo(index.bytes());
        assertThat(space.deadEntryCost()).isEqualTo(DeadEntryCost.LOW);
    }

    @Test
    void aValueCountsAsDeadFromItsExpiryUntilItIsReplaced() {
        KeyIndex index = new KeyIndex();
        Key key = Key.utf8("session");
        index.put(
                CellRecord.of(
                        key, new Cell.Live(StoreFixture.version(1), new byte[9], "a/b", 5_000)),
                0,
                70);

        assertThat(index.dead(6_000).recordBytes()).isEqualTo(70);
        assertThat(index.dead(4_000)).isEqualTo(EntryTotals.NONE);
        assertThat(index.dead(6_000).entries()).isOne();
        index.put(CellRecord.of(key, StoreFixture.live(2, "v")), 70, 50);
        assertThat(index.dead(7_000)).isEqualTo(EntryTotals.NONE);
    }

    @Test
    void aBucketGivesTheMemoryOfRemovedEntriesBack() {
        IndexBucket bucket = new IndexBucket();
        for (int token = 0; token < 100; token++) {
            bucket.add(token, new byte[40], false);
        }
        int full = bucket.allocatedBytes();
        for (int token = 0; token < 90; token++) {
            bucket.find(token).getFirst().remove();
        }

        assertThat(bucket.allocatedBytes()).isLessThan(full / 7);
        assertThat(bucket.find(99, new byte[40])).isNotNull();
    }
}
