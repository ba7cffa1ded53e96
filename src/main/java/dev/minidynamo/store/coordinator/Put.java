package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * A write of one key (Dynamo §4.5), in two or three steps:
 *
 * <ol>
 *   <li>A strict write first asks the replicas for their newest version, and waits for N-W+1
 *       answers. The write then gets a higher version (P5).
 *   <li>This node assigns a version to the write, unless the client's deadline has passed.
 *   <li>The cell goes to all N replicas. The client gets its answer when W copies are stored, which
 *       by default means synced to disk. A hint that a fallback keeps for an owner can be one of
 *       them, see {@link WriteRound}.
 * </ol>
 *
 * <p>{@link SiblingPut} adds what keys with siblings need. The promises, such as P5, are in {@code
 * docs/promises.md}.
 */
sealed class Put permits SiblingPut {

    final Key key;

    /** The value to write, or null for a delete. */
    final @Nullable ValueToWrite value;

    private final OperationOptions options;
    final VersionSource versionSource;
    final DotChainCache chains;
    final RoundRunner runner;
    private final Consumer<WriteOutcome> done;

    /** The replicas and quorums on the current ring. */
    ReplicaSelector replicas;

    RequiredQuorums quorums;

    /** The value with its version; null until step 2. */
    @Nullable Cell cell;

    @Nullable ReadRound readRound;
    private @Nullable WriteRound writeRound;

    /** Whether replicas may have stored the write before the ring changed. */
    private boolean mayBeStored;

    Put(
            Key key,
            @Nullable ValueToWrite value,
            OperationOptions options,
            ReplicaSelector replicas,
            VersionSource versionSource,
            DotChainCache chains,
            RoundRunner runner,
            Consumer<WriteOutcome> done) {
        this.key = key;
        this.value = value;
        this.options = options;
        this.replicas = replicas;
        this.quorums =
                RequiredQuorums.ofWrite(options, replicas.config(), replicas.keepsSiblings());
        this.versionSource = versionSource;
        this.chains = chains;
        this.runner = runner;
        this.done = done;
    }

    final void start() {
        if (runner.memory().isNodeFull()) {
            reject(DecidingCause.Plain.OVERLOADED);
        } else {
            runner.memory().add(key.bytes().length + (value == null ? 0 : value.bytes().length));
            readIfNeeded();
        }
    }

    /**
     * Starts again after a change of the ring. A write that already has a version keeps it, so that
     * the write takes effect only once (P6).
     */
    final void restart(ReplicaSelector newReplicas) {
        replicas = newReplicas;
        quorums = RequiredQuorums.ofWrite(options, replicas.config(), replicas.keepsSiblings());
        mayBeStored |= writeRound != null;
        readRound = null;
        writeRound = null;
        readIfNeeded();
    }

    // ---- 1. learn the newest version

    void readIfNeeded() {
        if (quorums.strict()) {
            ReadRound round = ReadRound.ofVersions(key, replicas, quorums.r());
            readRound = round;
            runner.run(
                    round,
                    this::writeIfReachable,
                    () -> runner.failOrRetry(whyVersionsAreMissing(round), this::reject));
        } else {
            writeIfReachable();
        }
    }

    // ---- 2. assign a version

    final void writeIfReachable() {
        if (replicas.reachableCopies() < quorums.w()) {
            runner.failOrRetry(outOfReach(), this::reject);
        } else if (cell != null) {
            sendToReplicas(cell);
        } else {
            new VersionAssignment(options, versionSource, runner)
                    .run(
                            version -> sendToReplicas(newCell(version, versionSource.nowMillis())),
                            this::reject);
        }
    }

    /** Returns the cell to store; the time to live of its value begins at {@code nowMillis}. */
    Cell newCell(Version version, long nowMillis) {
        return value == null ? new Cell.Tombstone(version) : value.cell(version, nowMillis);
    }

    // ---- 3. store the cell

    private void sendToReplicas(Cell versioned) {
        cell = versioned;
        WriteRound round = newWriteRound(versioned);
        writeRound = round;
        runner.run(
                round,
                () -> answer(new WriteOutcome.Written(versioned.version(), report())),
                () -> answer(failureOf(round)));
    }

    private WriteRound newWriteRound(Cell versioned) {
        // A change of the ring can turn any key into one that keeps siblings.
        return quorums.siblings()
                ? new SiblingWriteRound(key, versioned, replicas, quorums.w(), chains)
                : new WriteRound(
                        new Request.Write(key, versioned, Cause.CLIENT, null),
                        replicas,
                        quorums.w(),
                        quorums.strict() ? readRound : null);
    }

    final void answer(WriteOutcome outcome) {
        runner.onClientAnswered();
        done.accept(outcome);
        runner.memory().release();
    }

    // ---- errors

    private DecidingCause outOfReach() {
        return replicas.outOfReach(Stage.WRITE, quorums.w(), options.timeoutMillis());
    }

    /** If W is out of reach too, that is the cause: more answers would not have helped. */
    private DecidingCause whyVersionsAreMissing(ReadRound round) {
        return replicas.reachableCopies() < quorums.w()
                ? outOfReach()
                : round.failure(Stage.VERSIONS, options.timeoutMillis());
    }

    private WriteOutcome failureOf(WriteRound round) {
        DecidingCause cause = round.failure(Stage.WRITE, options.timeoutMillis());
        if (round.isDeclinedByAll() && !mayBeStored) {
            return round.withdraw(cause, report());
        }
        return round.hasFullDisk()
                ? new WriteOutcome.DiskFull(
                        cause, round.filled(), quorums.w(), contextForRetry(), report())
                : indeterminate(cause, round.filled());
    }

    /** Ends a write that was not sent to the replicas of the current ring. */
    private void reject(DecidingCause cause) {
        answer(
                mayBeStored
                        ? indeterminate(cause, 0)
                        : new WriteOutcome.Rejected(
                                cause, replicas.reachableCopies(), quorums.w(), report()));
    }

    private WriteOutcome indeterminate(DecidingCause cause, int acks) {
        return new WriteOutcome.Indeterminate(
                cause, acks, quorums.w(), contextForRetry(), report());
    }

    /** Returns the context that a client needs to repeat the write, or null if it needs none. */
    @Nullable Siblings contextForRetry() {
        return null;
    }

    final ReplicaAnswersReport report() {
        return RequestRound.reportAll(quorums.strict(), replicas, readRound, writeRound);
    }
}
