package dev.minidynamo.store.coordinator.operation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoteCountTest {

    @ParameterizedTest
    @CsvSource({
        "0, 3, 2, PENDING",
        "1, 2, 2, PENDING",
        "1, 1, 2, PENDING",
        "2, 1, 2, REACHED",
        "3, 0, 2, REACHED",
        "1, 0, 2, IMPOSSIBLE",
        "0, 1, 2, IMPOSSIBLE",
        "0, 0, 0, REACHED",
    })
    void aQuorumIsReachedByAnswersAndImpossibleWithoutEnoughOpenOnes(
            int filled, int open, int needed, VoteCount.State state) {
        assertThat(new VoteCount(filled, open, needed).state()).isEqualTo(state);
    }
}
