package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * A read of one key (Dynamo §4.5): all N replicas are asked, the client gets the newest of R
 * answers, and replicas that turn out to be behind are repaired.
 *
 * <p>A strict read answers only when W replicas hold its answer, so that no later strict read finds
 * anything older (P5).
 */
final class Get {

    private final Key key;
    private final OperationOptions options;
    private final VersionSource versionSource;
    private final ReadRepairer repairer;
    private final RoundRunner runner;
    private final Consumer<ReadOutcome> done;

    /** The replicas and quorums on the current ring. */
    private ReplicaSelector replicas;

    private RequiredQuorums quorums;
    private ReadRound readRound;

    /** The round in which a strict read brings W replicas up to date, if it has to. */
    private @Nullable WriteRound writeRound;

    Get(
            Key key,
            OperationOptions options,
            ReplicaSelector replicas,
            VersionSource versionSource,
            ReadRepairer repairer,
            RoundRunner runner,
            Consumer<ReadOutcome> done) {
        this.key = key;
        this.options = options;
        this.versionSource = versionSource;
        this.repairer = repairer;
        this.runner = runner;
        this.done = done;
        prepare(replicas);
    }

    private void prepare(ReplicaSelector current) {
        replicas = current;
        quorums = RequiredQuorums.ofRead(options, current.config(), current.keepsSiblings());
        int r = quorums.r();
        readRound =
                ReadRound.ofValues(
                        key, current, r, quorums.strict() ? Math.max(r, quorums.w()) : r);
        writeRound = null;
    }

    void start() {
        if (runner.memory().isNodeFull()) {
            reject(DecidingCause.Plain.OVERLOADED);
        } else {
            read();
        }
    }

    /** Starts again after a change of the ring, or while a new cluster starts. */
    void restart(ReplicaSelector newReplicas) {
        runner.forgetRounds();
        prepare(newReplicas);
        read();
    }

    // ---- 1. read R copies

    private void read() {
        runner.run(
                readRound,
                this::writeBackIfStrict,
                () ->
                        runner.failOrRetry(
                                readRound.failure(Stage.READ, options.timeoutMillis()),
                                this::reject));
    }

    // ---- 2. bring W replicas up to date

    private void writeBackIfStrict() {
        Cell newest = readRound.newest();
        if (quorums.strict() && newest != null) {
            Request.Write write = new Request.Write(key, newest, Cause.READ_REPAIR, null);
            WriteRound round = new WriteRound(write, replicas, quorums.w(), readRound);
            if (round.state() != VoteCount.State.REACHED) {
                writeRound = round;
                runner.run(
                        round,
                        () -> answerWith(newest),
                        () -> reject(round.failure(Stage.WRITE_BACK, options.timeoutMillis())));
                return;
            }
        }
        answerWith(newest);
    }

    // ---- 3. answer the client

    private void answerWith(@Nullable Cell newest) {
        answer(ReadOutcome.of(newest, quorums.siblings(), versionSource.nowMillis(), report()));
    }

    private void reject(DecidingCause cause) {
        int answered = writeRound == null ? readRound.answered() : writeRound.filled();
        int needed = cause instanceof DecidingCause.Quorum missed ? missed.needed() : quorums.r();
        answer(new ReadOutcome.Unavailable(cause, answered, needed, report()));
    }

    private void answer(ReadOutcome outcome) {
        runner.onClientAnswered();
        if (runner.memory().isNodeHalfFull()) {
            readRound.releaseValues();
        }
        done.accept(outcome);
        releaseMemoryUnlessRepairMayFollow();
    }

    private ReplicaAnswersReport report() {
        return RequestRound.reportAll(quorums.strict(), replicas, readRound, writeRound);
    }

    // ---- 4. read repair

    /** Repairs the owners that are behind, once all replicas have answered or failed. */
    void repairIfComplete() {
        Cell newest = readRound.newest();
        if (options.repairs()
                && writeRound == null
                && newest != null
                && readRound.isOver()
                && !runner.deadline().isTooOldToWrite()) {
            for (RoundParticipant stale : readRound.staleOwners()) {
                repairer.repair(stale.id, key, newest, options.timeoutMillis());
            }
        }
        releaseMemoryUnlessRepairMayFollow();
    }

    private void releaseMemoryUnlessRepairMayFollow() {
        if (writeRound != null || readRound.newest() == null || !readRound.awaitsReplies()) {
            runner.memory().release();
        }
    }
}
