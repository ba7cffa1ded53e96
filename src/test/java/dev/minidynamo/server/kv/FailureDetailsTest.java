package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Step;
import dev.minidynamo.store.coordinator.operation.Vote;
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

    private static final NodeId N4 = new NodeId("n4");

    private static String detail(WriteOutcome write) {
        return FailureDetails.of(write, N4).detail();
    }

    @Test
    void fullNodesNeedDeletesWithoutACondition() {
        assertThat(detail(new WriteOutcome.DiskFull(missed(CONDITIONAL), 0, 2, null, CONDITIONAL)))
                .contains("do so without a condition", "Retry with the same condition");
    }

    @Test
    void aReadThatNeedsRoomIsNotSentToAnotherNode() {
        Exclusion full = Exclusion.ofFailure(new Reply.Refused(Reply.Reason.DISK_FULL, "full"));
        DecidingCause cause =
                new DecidingCause.Quorum(
                        DecidingCause.Stage.WRITE_BACK,
                        DecidingCause.Quorum.State.MISSED,
                        1,
                        List.of(new Vote(N4, null, full)),
                        List.of(N4),
                        1_000);

        assertThat(FailureDetails.of(cause, N4).advice())
                .startsWith("Retry when there is room again.");
    }

    @Test
    void specificAdviceReplacesTheAdviceToTryAnotherNode() {
        DecidingCause cause =
                new DecidingCause.Starting(new ClusterStart.Obstacle("n3 is old", "upgrade it"));
        assertThat(detail(new WriteOutcome.Rejected(cause, 3, 2, CONDITIONAL)))
                .isEqualTo(
                        "n4 cannot serve the request yet: n3 is old; upgrade it. The write has not"
                                + " taken effect, and never will.");
    }

    @Test
    void onlyARejectedWriteIsSaidToHaveNoEffect() {
        DecidingCause cause = missed(CONDITIONAL);

        assertThat(detail(new WriteOutcome.Unsettled(cause, 2, CONDITIONAL)))
                .contains("The write may have taken effect, or may do so later.");
        assertThat(detail(new WriteOutcome.DiskFull(cause, 0, 2, null, CONDITIONAL)))
                .contains("The write may still take effect.");
    }

    @Test
    void onlyAPutCreatesAMissingKey() {
        assertThat(detail(new WriteOutcome.ConditionFailed(null, CONDITIONAL)))
                .endsWith("send a PUT with If-None-Match: *.");
    }

    private static DecidingCause missed(ReplicaAnswersReport report) {
        return new DecidingCause.Quorum(
                DecidingCause.Stage.WRITE,
                DecidingCause.Quorum.State.MISSED,
                2,
                report.asked().votes(),
                List.of(),
                1_000);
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
                        Exclusion.ofFailure(new Reply.Refused(reason, detail)),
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
                                new WriteOutcome.Rejected(missed(refused), 3, 2, refused),
                                new WriteOutcome.Unsettled(missed(refused), 2, refused),
                                new WriteOutcome.Indeterminate(
                                        missed(refused), 1, 2, null, refused)))
                .allSatisfy(write ->
                        assertThat(detail(write))
                                .contains("n1 looks for n4 at a:1")
                                .doesNotContain("catching up", "Retry later"));

        ReplicaAnswersReport behind = refusedWith(Reply.Refused.CATCHING_UP.detail());
        assertThat(detail(new WriteOutcome.Rejected(missed(behind), 3, 2, behind)))
                .contains("n1 is still catching up", "Retry later");
    }
}
