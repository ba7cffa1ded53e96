package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;

/**
 * A write of one key (Dynamo §4.5), in two or three steps:
 *
 * <ol>
 *   <li>A strict write first asks the replicas for their newest version, and waits for N-W+1
 *       answers. The write then gets a higher version (P5).
 *   <li>This node assigns a version to the write.
 *   <li>The cell goes to all N replicas. The client gets its answer when W copies are on disk. A
 *       hint that a fallback keeps for an owner can be one of them, see {@link WriteRound}.
 * </ol>
 *
 * <p>{@link SiblingPut} adds what shopping carts need. The promises, such as P5, are in {@code
 * docs/promises.md}.
 */
sealed class Put extends KeyOperation<WriteOutcome> permits SiblingPut {

    private static final String TOO_FEW_REACHABLE = "too few of the key's replicas can be reached";

    /** The value to write, or null for a delete. */
    final @Nullable ValueToWrite value;

    @Nullable Cell cell;
    @Nullable ReadRound read;
    private @Nullable WriteRound store;

    /** Whether replicas may have stored the write before the ring changed. */
    private boolean mayBeStored;

    Put(QuorumCoordinator coordinator, @Nullable ValueToWrite value, Call<WriteOutcome> call) {
        super(coordinator, call);
        this.value = value;
    }

    /**
     * Starts the first round, also after a change of the ring. A write that already has a version
     * keeps it, so that the write takes effect only once (P6).
     */
    @Override
    final void run() {
        mayBeStored |= store != null;
        read = null;
        store = null;
        prepare();
    }

    // ---- 1. learn the newest version

    void prepare() {
        if (quorums.strict()) {
            read = new ReadRound(this, quorums.r(), quorums.r());
            begin(read, this::assignVersion);
        } else {
            assignVersion();
        }
    }

    /** Returns a replica's copy without its value, because a write needs only the version. */
    @Override
    Cell keep(Cell found) {
        return new Cell.Tombstone(found.version());
    }

    // ---- 2. assign a version

    final void assignVersion() {
        if (replicas.live() < quorums.w()) {
            refuse(TOO_FEW_REACHABLE);
        } else if (cell != null) {
            store(cell);
        } else {
            stamp((version, now) -> store(newCell(version, now)));
        }
    }

    Cell newCell(Version version, long nowMillis) {
        return value == null ? new Cell.Tombstone(version) : value.cell(version, nowMillis);
    }

    // ---- 3. store the cell

    private void store(Cell stamped) {
        cell = stamped;
        // A change of the ring can turn any key into one that keeps siblings.
        store =
                quorums.siblings()
                        ? new SiblingWriteRound(this, stamped)
                        : new WriteRound(
                                this, stamped, Cause.CLIENT, quorums.strict() ? read : null);
        begin(store, () -> answer(new WriteOutcome.Written(stamped.version(), rounds())));
    }

    // ---- errors

    @Override
    final void onFailure(RequestRound failed) {
        if (store == null) {
            onReadFailure(failed);
        } else if (store.isRefusedByAll() && !mayBeStored) {
            answer(store.refusedByAll(rounds()));
        } else if (store.metFullDisks()) {
            answer(new WriteOutcome.DiskFull(store.filled(), quorums.w(), repeatWith(), rounds()));
        } else {
            answer(indeterminate(store.filled()));
        }
    }

    void onReadFailure(RequestRound failed) {
        boolean refused = failed.participants.stream().anyMatch(one -> one.answer == Kind.REFUSED);
        boolean late =
                failed.isExpired()
                        || failed.participants.stream()
                                .anyMatch(one -> one.failure == Reply.Failure.TIMEOUT);
        if (refused) {
            refuse("too few of the key's replicas may answer yet");
        } else {
            refuse(late ? "too few of the key's replicas answered in time" : TOO_FEW_REACHABLE);
        }
    }

    /** Ends a write that was not sent to the replicas of the current ring. */
    @Override
    final void refuse(String why) {
        answer(
                mayBeStored
                        ? indeterminate(0)
                        : new WriteOutcome.Rejected(why, replicas.live(), quorums.w(), rounds()));
    }

    private WriteOutcome indeterminate(int acks) {
        return new WriteOutcome.Indeterminate(acks, quorums.w(), repeatWith(), rounds());
    }

    /** Returns the context that a client needs to repeat the write, or null if it needs none. */
    @Nullable Siblings repeatWith() {
        return null;
    }

    final ReplicaAnswersReport rounds() {
        return report(read, store);
    }
}
