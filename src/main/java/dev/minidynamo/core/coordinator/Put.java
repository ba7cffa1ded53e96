package dev.minidynamo.core.coordinator;

import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.Version;
import dev.minidynamo.model.protocol.Request.Cause;
import dev.minidynamo.model.version.Stamps;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A write of one key (Dynamo §4.5), in two or three steps:
 *
 * <ol>
 *   <li>A strict write first asks the replicas for their newest version, and waits for N-W+1
 *       answers. The write then gets a higher version (P5).
 *   <li>This node assigns a version to the write. If the key keeps siblings, {@link Chains} decide
 *       about the version, and the cell contains the versions that the client has read.
 *   <li>The cell goes to all N replicas. The client gets its answer when W copies are on disk. A
 *       hint that a fallback keeps for an owner can be one of them, see {@link StoreRound}.
 * </ol>
 *
 * <p>The promises, such as P5, are in {@code docs/promises.md}.
 */
final class Put extends Operation<WriteOutcome> {

    static final String FOREIGN_CONTEXT = "the context is none that this cluster has given";

    private final @Nullable Value value;

    /** The versions that the client has read of a key that keeps siblings. */
    private final Siblings context;

    private @Nullable Cell cell;
    private @Nullable ReadRound read;
    private @Nullable StoreRound store;

    /** Whether replicas may have stored the write before the ring changed. */
    private boolean mayBeStored;

    /** Prepares a write of the value, or a delete if the value is null. */
    Put(QuorumCoordinator coordinator, @Nullable Value value, Call<WriteOutcome> call) {
        super(coordinator, call);
        this.value = value;
        this.context = options.context() == null ? Siblings.NONE : options.context();
    }

    /**
     * Starts the first round, also after a change of the ring. A write that already has a version
     * keeps it, so that the write takes effect only once (P6).
     */
    @Override
    void run() {
        mayBeStored |= store != null;
        read = null;
        store = null;
        if (quorums.strict()) {
            read = new ReadRound(this, quorums.r(), quorums.r());
            begin(read, this::store);
        } else if (quorums.siblings() && cell == null) {
            findChain();
        } else {
            if (cell != null && quorums.siblings()) {
                cell = replacingNothing(cell);
            }
            store();
        }
    }

    /**
     * Converts the cell of a write that began before the key kept siblings. An ordinary cell would
     * replace all values that clients have written since.
     */
    private static Siblings replacingNothing(Cell cell) {
        if (cell instanceof Siblings siblings) {
            return siblings;
        }
        Siblings seen = Siblings.NONE.including(cell.version());
        return cell instanceof Cell.Live live ? seen.adding(live) : seen;
    }

    /** Reads the key first if {@link Chains} need to know which writes have been replaced. */
    private void findChain() {
        Stamps stamps = coordinator.ports.stamps();
        if (stamps.isTooFarAhead(context.version())) {
            answer(new WriteOutcome.Conflict(FOREIGN_CONTEXT, rounds()));
            return;
        }
        stamps.observe(context.version());
        if (coordinator.chains.of(key).areTooMany(context)) {
            int w = coordinator.ring.members().config().w(); // This write may need fewer copies.
            ReadRound copies = new ReadRound(this, w, w);
            read = copies;
            watchForSilence(copies);
            begin(copies, () -> learnChains(copies.copiesOfOwners(), w));
        } else {
            store();
        }
    }

    private void learnChains(List<Siblings> copies, int w) {
        coordinator.chains.update(key, known -> known.learn(copies, w));
        store();
    }

    private void store() {
        if (replicas.live() < quorums.w()) {
            refuse("too few of the key's replicas can be reached");
        } else if (cell != null) {
            store(cell);
        } else {
            stamp((version, now) -> store(cell(version, now)));
        }
    }

    private Cell cell(Version version, long nowMillis) {
        if (quorums.siblings()) {
            Siblings seen = coordinator.chains.add(key, context, version);
            return value == null ? seen : seen.adding(value.cell(seen.version(), nowMillis));
        }
        return value == null ? new Cell.Tombstone(version) : value.cell(version, nowMillis);
    }

    private void store(Cell stamped) {
        cell = stamped;
        store = new StoreRound(this, stamped, Cause.CLIENT, quorums.strict() ? read : null);
        begin(store, () -> answer(new WriteOutcome.Written(stamped.version(), rounds())));
    }

    // ---- errors

    @Override
    void onFailure(Round failed) {
        if (store != null) {
            answer(failure(store));
        } else if (quorums.strict()) {
            refuse("too few of the key's replicas told their newest version in time");
        } else {
            store(); // The write begins a new chain.
        }
    }

    private WriteOutcome failure(StoreRound storing) {
        int filled = storing.filled();
        int w = quorums.w();
        if (storing.isRefusedByAll() && !mayBeStored) {
            String conflict = storing.conflict();
            coordinator.chains.update(key, known -> known.withdraw(storing.cell().version()));
            return conflict == null
                    ? refusal("every replica refused the write's timestamp as too far ahead")
                    : new WriteOutcome.Conflict(conflict, rounds());
        }
        return storing.metFullDisks()
                ? new WriteOutcome.DiskFull(filled, w, repeatWith(), rounds())
                : new WriteOutcome.Indeterminate(filled, w, repeatWith(), rounds());
    }

    @Override
    void refuse(String why) {
        answer(refusal(why));
    }

    /** Returns the outcome of a write that was not sent to the replicas of the current ring. */
    private WriteOutcome refusal(String why) {
        return mayBeStored
                ? new WriteOutcome.Indeterminate(0, quorums.w(), repeatWith(), rounds())
                : new WriteOutcome.Rejected(why, replicas.live(), quorums.w(), rounds());
    }

    /** Returns the context with which a repeated write to a cart replaces this one. */
    private @Nullable Siblings repeatWith() {
        Siblings seen = cell == null ? context : Siblings.of(cell).context();
        return quorums.siblings() ? seen : null;
    }

    private Rounds rounds() {
        return report(read, store);
    }

    /**
     * Returns a replica's copy without its value, because a write needs only the version. {@link
     * Chains} also need to know which values are left.
     */
    @Override
    Cell keep(Cell found) {
        return quorums.siblings() ? found : new Cell.Tombstone(found.version());
    }
}
