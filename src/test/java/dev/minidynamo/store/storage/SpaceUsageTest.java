package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.protocol.DeadEntryCost;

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
}
