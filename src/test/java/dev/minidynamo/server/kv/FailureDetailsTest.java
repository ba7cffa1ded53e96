package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Step;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;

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

    private static ReplicaAnswersReport refusedWith(String detail) {
        Reply.Reason reason = Reply.Reason.NOT_SYNCHRONISED;
        ReplicaAnswer answer =
                new ReplicaAnswer(
                        new NodeId("n1"),
                        null,
                        ReplicaAnswer.Kind.REFUSED,
                        null,
                        null,
                        false,
                        0,
                        new Reply.Refused(reason, detail),
                        reason + ": " + detail);
        return new ReplicaAnswersReport(true, new Round(2, List.of(answer)), Round.NONE);
    }

    @Test
    void aWriteThatIsRefusedForAnAddressIsNotToldToWait() {
        ReplicaAnswersReport refused = refusedWith("n1 looks for n4 at a:1");
        assertThat(
                        List.of(
                                new WriteOutcome.Rejected("too few", 3, 2, refused),
                                new WriteOutcome.Unsettled("too few", 2, refused),
                                new WriteOutcome.Indeterminate(1, 2, null, refused)))
                .allSatisfy(write ->
                        assertThat(FailureDetails.of(write))
                                .contains("n1 looks for n4 at a:1")
                                .doesNotContain("catching up"));

        ReplicaAnswersReport behind = refusedWith(Reply.Refused.CATCHING_UP.detail());
        assertThat(FailureDetails.of(new WriteOutcome.Rejected("too few", 3, 2, behind)))
                .contains("a replica is still catching up");
    }
}
