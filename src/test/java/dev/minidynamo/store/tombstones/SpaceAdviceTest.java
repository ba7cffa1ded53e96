package dev.minidynamo.store.tombstones;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.SpaceUsage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpaceAdviceTest {

    @ParameterizedTest
    @CsvSource({
        "100, 50, '', so wait",
        "100, 4, '', delete keys",
        "200, 50, '', delete keys",
        "100, 50, node n3 is down, cannot be removed while node n3 is down"
    })
    void waitingIsAdvisedOnlyIfItMakesRoom(long used, long dead, String obstacle, String advice) {
        SpaceUsage space = new SpaceUsage(used, 100, dead, 0, 0, false);

        assertThat(new SpaceAdvice(space, obstacle, false, 0).forMemory()).contains(advice);
    }
}
