package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.UnheardMembers;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * The second half of a complete read (P16). After an ordinary {@link Get} has succeeded, a {@link
 * SweepRound} looks for a newer write on all members. The client gets the newest of both, which is
 * not written to any replica.
 */
final class CompleteGet {

    private final Key key;
    private final OperationOptions options;
    private final @Nullable Cell found;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final VersionSource versionSource;
    private final RoundRunner runner;
    private final Consumer<ReadOutcome> done;

    /**
     * @param found what the ordinary read has found
     */
    CompleteGet(
            NodeContext nodeContext,
            Key key,
            OperationOptions options,
            @Nullable Cell found,
            VersionSource versionSource,
            RoundRunner runner,
            Consumer<ReadOutcome> done) {
        this.key = key;
        this.options = options;
        this.found = found;
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.versionSource = versionSource;
        this.runner = runner;
        this.done = done;
    }

    /** Starts, or starts again after a change of the ring. */
    void start(ReplicaSelector replicas) {
        runner.memory().release();
        runner.memory().add(found == null ? 0 : found.valueBytes());
        SweepRound round = new SweepRound(key, replicas, found, options.timeoutMillis());
        runner.run(
                round,
                () -> answer(outcomeOf(round)),
                () -> answer(failure(unheardIn(round).asCause(ring), round)));
    }

    private ReadOutcome outcomeOf(SweepRound round) {
        ReadOutcome outcome =
                ReadOutcome.of(
                        round.newest(),
                        ring.keepsSiblings(key),
                        versionSource.nowMillis(),
                        report(round));
        DecidingCause refusal = unheardIn(round).refusal(ring, failureDetector::isUp);
        return refusal == null ? outcome : failure(refusal, round);
    }

    private UnheardMembers unheardIn(SweepRound round) {
        UnheardMembers unheard = new UnheardMembers();
        for (RoundParticipant node : round.participants) {
            if (!node.hasReportedCopy()) {
                unheard.add(node.id, node.failedWith, failureDetector.isFull(node.id));
            }
        }
        return unheard;
    }

    private ReadOutcome failure(DecidingCause cause, SweepRound round) {
        int answered =
                (int) round.participants.stream().filter(RoundParticipant::hasReportedCopy).count();
        return new ReadOutcome.Unavailable(cause, answered, options.quorum(), report(round));
    }

    private static ReplicaAnswersReport report(SweepRound round) {
        return new ReplicaAnswersReport(
                /* strict= */ false, round.report(), ReplicaAnswersReport.Round.NONE);
    }

    private void answer(ReadOutcome outcome) {
        runner.onClientAnswered();
        done.accept(outcome);
        runner.memory().release();
    }
}
