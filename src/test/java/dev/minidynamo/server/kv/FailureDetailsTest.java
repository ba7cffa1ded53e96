package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Step;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.HiddenKey;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The advice after a failed conditional write has to suit a delete too. */
class FailureDetailsTest {

    private static final ReplicaAnswersReport CONDITIONAL =
            new ReplicaAnswersReport(
                    true,
                    Round.NONE,
                    Round.NONE,
                    List.of(new Step(HiddenKey.BALLOT, true, Round.NONE)),
                    0);

    @Test
    void fullNodesNeedDeletesWithoutACondition() {
        assertThat(FailureDetails.of(new WriteOutcome.DiskFull(0, 2, null, CONDITIONAL)))
                .contains("delete keys without a condition", "retry with the same condition");
    }

    @Test
    void specificAdviceReplacesTheAdviceToTryAnotherNode() {
        assertThat(
                        FailureDetails.of(
                                new WriteOutcome.Rejected(
                                        "n3 is old", "upgrade it", 3, 2, CONDITIONAL)))
                .isEqualTo("the write has not taken effect, and never will: n3 is old; upgrade it");
    }

    @Test
    void onlyAPutCreatesAMissingKey() {
        assertThat(FailureDetails.of(new WriteOutcome.ConditionFailed(null, CONDITIONAL)))
                .endsWith("send a PUT with If-None-Match: *");
    }
}
