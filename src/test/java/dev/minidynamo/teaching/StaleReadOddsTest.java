package dev.minidynamo.teaching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;
import java.util.Map;

/** How often a read is old. */
@Execution(ExecutionMode.CONCURRENT)
class StaleReadOddsTest {

    private static StaleReadOdds odds(int r, int w) {
        return StaleReadOdds.of(
                Map.of(
                        "nodes", List.of("5"),
                        "n", List.of("3"),
                        "r", List.of("" + r),
                        "w", List.of("" + w),
                        "millis", List.of("10"),
                        "part", List.of("1")));
    }

    @Test
    void aReadSoonAfterAWriteMayBeOldAndALateOneNever() {
        List<StaleReadOdds.Moment> moments = odds(1, 1).moments();
        assertThat(moments.getFirst().old()).isPositive();
        assertThat(moments.getFirst().expected()).isPositive();
        assertThat(moments.getLast().old()).isZero();
        assertThat(moments.getLast().expected()).isZero();
    }

    @Test
    void noReadIsOldThatMustMeetTheWrite() {
        assertThat(odds(2, 2).moments())
                .allMatch(moment -> moment.old() == 0 && moment.expected() == 0);
    }

    @Test
    void thereIsNoClusterWithMoreAnswersThanCopies() {
        assertThatThrownBy(() -> odds(4, 1)).hasMessage("r is 4; it must be 1 to 3.");
        assertThatThrownBy(() -> StaleReadOdds.of(Map.of("nodes", List.of("99999999999"))))
                .hasMessageEndingWith("it must be 1 to 8.");
    }
}
