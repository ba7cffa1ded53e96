package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("P5: after a change of the ring, a node answers once it has enough copies")
class PartitionCopyProgressTest {

    @ParameterizedTest(name = "{7}")
    @CsvSource({
        // The earlier ring, the copies, and N-W of the current ring.
        "3, 2, true,  1, 0, 1, true,  an owner that stays answers at once",
        "3, 2, false, 0, 0, 1, false, a new owner has nothing at first",
        "3, 2, false, 1, 0, 1, false, one owner may lack a write",
        "3, 2, false, 2, 0, 1, true,  of two owners one has it",
        "3, 2, false, 1, 1, 1, false, an owner that lost its data does not count",
        "3, 2, false, 1, 2, 1, true,  nobody else is left to ask",
        "3, 2, true,  1, 0, 0, false, W grows to 3 and reads ask one owner",
        "3, 2, true,  2, 0, 0, true,  the own copy counts as one of two",
        "3, 3, true,  1, 0, 1, true,  W shrinks to 2 and every owner has every write",
        "3, 1, true,  1, 0, 1, false, with W=1 only one owner may have the write",
        "3, 1, false, 3, 0, 2, true,  so all have to be copied",
        "5, 3, false, 2, 0, 2, false, two of five may lack the write",
        "5, 3, false, 3, 0, 2, true,  three of five are enough"
    })
    void aNodeAnswersOnceItHasEnoughCopies(
            int n,
            int w,
            boolean kept,
            int whole,
            int others,
            int spare,
            boolean answers,
            String why) {
        assertThat(new PartitionCopyProgress(n, w, kept, whole, others).isEnough(spare))
                .as(why)
                .isEqualTo(answers);
    }
}
