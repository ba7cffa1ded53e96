package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.QuorumChoice;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficTallyTest {

    @ParameterizedTest
    @CsvSource({"5, 5, 5, 0", "5, 4, 5, 1", "5, 0, 0, 2", "5, 6, 5, 1", ", 6, 5, 0"})
    void aReadIsOldIfItMissesAVersionOfThisChoiceThatWasAcknowledgedOrRead(
            Long written, long first, long second, int oldReads) {
        TrafficTally tally = new TrafficTally(QuorumChoice.DEFAULT);
        if (written != null) {
            tally.countWrite("tea", written);
        }

        tally.countRead("tea", first, tally.newestMillis("tea"));
        tally.countRead("tea", second, tally.newestMillis("tea"));

        assertThat(tally.counts().oldReads()).isEqualTo(oldReads);
    }

    @Test
    void aReasonStaysWhileItRecursAndThenGivesWayToTheNextOne() {
        TrafficTally tally = new TrafficTally(QuorumChoice.DEFAULT);
        for (int i = 0; i < TrafficTally.REQUESTS_UNTIL_RECOVERED; i++) {
            tally.countFailedRead("first");
            tally.countFailedWrite("second");
            assertThat(tally.failure()).isEqualTo("first");
        }
        for (int i = 1; i < TrafficTally.REQUESTS_UNTIL_RECOVERED; i++) {
            tally.countWrite("tea", 1);
        }
        assertThat(tally.failure()).isEqualTo("second");

        tally.countRead("tea", 1, 1);
        assertThat(tally.failure()).isEmpty();
    }
}
