package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.DeadEntryCost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceUsageTest {

    /** The sizes are in MiB; a heap of 256 MiB has 112 for keys. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an empty store,               0,  0,   0,   0, false, LOW",
        "a quarter of the memory,     50, 28,  60,  20, false, LOW",
        "more of the memory,          50, 29,  60,  20, false, HIGH",
        "many live keys,              89,  1, 200,   1, false, LOW",
        "a memory that is nearly full, 90, 1, 200,   1, false, HIGH",
        "all of a small log,           1,  1,  64,  64, false, LOW",
        "much of a large log,          1,  1, 200,  65, false, HIGH",
        "little of a large log,        1,  1, 900, 200, false, LOW",
        "a disk that is nearly full,   1,  1,   1,   1, true,  HIGH"
    })
    void theCostOfDeadEntries(
            String name,
            long index,
            long deadIndex,
            long log,
            long deadLog,
            boolean diskNearlyFull,
            DeadEntryCost cost) {
        SpaceUsage space =
                new SpaceUsage(
                        index << 20,
                        112 << 20,
                        deadIndex << 20,
                        log << 20,
                        deadLog << 20,
                        diskNearlyFull);
        assertThat(space.deadEntryCost()).isEqualTo(cost);
    }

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
                        index.liveBytes,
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
