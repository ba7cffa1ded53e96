package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.ReadRound;
import dev.minidynamo.store.coordinator.ReplicaSelector;
import dev.minidynamo.store.coordinator.RequestRound;
import dev.minidynamo.store.coordinator.RequiredQuorums;
import dev.minidynamo.store.coordinator.RoundRunner;
import dev.minidynamo.store.coordinator.WriteRound;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The reads and writes of one {@link PaxosAttempt}, on a key and its hidden keys. They are the
 * rounds of strict requests, so each of the three keys behaves as one copy, even if the ring
 * changes or a disk is lost (P5).
 */
final class StrictRounds {

    /**
     * The result of a read.
     *
     * @param newest the newest cell when the answers became a quorum, or null if there was none
     * @param round tells a later write which owners count; see {@link WriteRound}
     */
    record Copies(Key key, @Nullable Cell newest, ReadRound round) {

        @Nullable Version version() {
            return newest == null ? null : newest.version();
        }

        boolean isOlderThan(Version other) {
            return newest == null || other.isNewerThan(newest.version());
        }
    }

    /** Is told of each round that has reached its quorum. */
    interface SuccessListener {
        void onRound(boolean stored, long millis);
    }

    private record StartedRound(Key key, RequestRound round) {

        ReplicaAnswersReport.Step report() {
            return new ReplicaAnswersReport.Step(
                    HiddenKey.roleOf(key), round instanceof WriteRound, round.report());
        }
    }

    private final Key key;
    private final ReplicaSelector replicas;
    private final RequiredQuorums quorums;
    private final RoundRunner runner;
    private final long waitedNanos;
    private final SuccessListener onSuccess;
    private final Consumer<DecidingCause> onFailure;
    private final List<StartedRound> started = new ArrayList<>();
    private boolean failedForFullDisk;

    /**
     * @param waitedNanos how long other writers have delayed this attempt, for the report
     * @param onFailure gets the reason if a round fails; the round's next step is then left out
     */
    StrictRounds(
            Key key,
            OperationOptions options,
            ReplicaSelector replicas,
            RoundRunner runner,
            long waitedNanos,
            SuccessListener onSuccess,
            Consumer<DecidingCause> onFailure) {
        this.key = key;
        this.replicas = replicas;
        this.quorums =
                RequiredQuorums.ofWrite(options, replicas.config(), replicas.keepsSiblings());
        this.runner = runner;
        this.waitedNanos = waitedNanos;
        this.onSuccess = onSuccess;
        this.onFailure = onFailure;
    }

    ReplicaSelector replicas() {
        return replicas;
    }

    /**
     * Reads the client's key with write-back, so that no later strict read finds anything older.
     */
    void readKey(Consumer<Copies> next) {
        read(
                key,
                Math.max(quorums.r(), quorums.w()),
                copies -> writeBack(copies, () -> next.accept(copies)));
    }

    /** Reads a hidden key. The result is at least as new as each cell that W owners have stored. */
    void read(HiddenKey role, Consumer<Copies> next) {
        read(role.of(key), quorums.r(), next);
    }

    private void read(Key asked, int neededIfMissing, Consumer<Copies> next) {
        ReadRound round = ReadRound.ofValues(asked, replicas, quorums.r(), neededIfMissing);
        started.add(new StartedRound(asked, round));
        runner.run(
                round,
                timed(
                        /* stores= */ false,
                        () -> next.accept(new Copies(asked, round.newest(), round))),
                () ->
                        onFailure.accept(
                                round.failure(
                                        Stage.AGREEMENT_READ, runner.deadline().timeoutMillis())));
    }

    private void writeBack(Copies read, Runnable next) {
        WriteRound round =
                read.newest == null
                        ? null
                        : newWriteRound(read, read.newest, Request.Cause.READ_REPAIR);
        if (round == null || round.state() == VoteCount.State.REACHED) {
            next.run();
        } else {
            run(round, Stage.WRITE_BACK, next);
        }
    }

    /** Stores a cell on W owners of a key that this attempt has read. */
    void store(Stage stage, Copies read, Cell cell, Runnable next) {
        run(newWriteRound(read, cell, Request.Cause.CLIENT), stage, next);
    }

    private WriteRound newWriteRound(Copies read, Cell cell, Request.Cause cause) {
        return new WriteRound(
                new Request.Write(read.key, cell, cause, null), replicas, quorums.w(), read.round);
    }

    private void run(WriteRound round, Stage stage, Runnable next) {
        started.add(new StartedRound(round.write().key(), round));
        runner.run(
                round,
                timed(/* stores= */ true, next),
                () -> {
                    failedForFullDisk = round.hasFullDisk();
                    onFailure.accept(round.failure(stage, runner.deadline().timeoutMillis()));
                });
    }

    private Runnable timed(boolean stores, Runnable next) {
        long startMillis = runner.deadline().elapsedMillis();
        return () -> {
            onSuccess.onRound(stores, runner.deadline().elapsedMillis() - startMillis);
            next.run();
        };
    }

    // ---- what the replicas answered

    /** Whether an owner has answered the last round that it holds a newer cell. */
    boolean wasSuperseded() {
        return started.getLast().round.hasAnswer(ReplicaAnswer.Kind.SUPERSEDED);
    }

    /** Whether a write has failed, and an owner had no space for it. */
    boolean failedForFullDisk() {
        return failedForFullDisk;
    }

    /**
     * Adds the rounds of another request to the report, because their result serves this one too.
     */
    StrictRounds including(StrictRounds other) {
        started.addAll(other.started);
        return this;
    }

    /** Reports all rounds so far. The last round stands for the answers to the whole request. */
    ReplicaAnswersReport report() {
        return reportRounds().withWait(waitedNanos / 1_000);
    }

    private ReplicaAnswersReport reportRounds() {
        if (started.isEmpty()) {
            return RequestRound.reportAll(quorums.strict(), replicas, null, null);
        }
        List<ReplicaAnswersReport.Step> steps = started.stream().map(StartedRound::report).toList();
        ReplicaAnswersReport.Step last = steps.getLast();
        return last.stores()
                ? new ReplicaAnswersReport(
                        quorums.strict(), steps.getFirst().round(), last.round(), steps, 0)
                : new ReplicaAnswersReport(
                        quorums.strict(), last.round(), ReplicaAnswersReport.Round.NONE, steps, 0);
    }
}
