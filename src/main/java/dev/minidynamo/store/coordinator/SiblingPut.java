package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

/**
 * A write of a key that keeps {@link Siblings}, such as a shopping cart (Dynamo §4.4). It replaces
 * the values that its client has read, and no others.
 *
 * <p>{@link DotChains} decide about its version, and its cell contains the client's context. If a
 * change of the ring makes the key an ordinary one, the write goes on like any {@link Put}.
 */
final class SiblingPut extends Put {

    static final String FOREIGN_CONTEXT = "the context is none that this cluster has given";

    /** The versions that the client has read. */
    private final Siblings context;

    SiblingPut(
            QuorumCoordinator coordinator, @Nullable ValueToWrite value, Call<WriteOutcome> call) {
        super(coordinator, value, call);
        this.context = options.context() == null ? Siblings.NONE : options.context();
    }

    @Override
    void prepare() {
        VersionSource versionSource = coordinator.ports.stamps();
        if (!quorums.siblings() || cell != null) {
            super.prepare();
        } else if (versionSource.isTooFarAhead(context.version())) {
            answer(new WriteOutcome.Conflict(FOREIGN_CONTEXT, rounds()));
        } else {
            versionSource.observe(context.version());
            findChain();
        }
    }

    /** Reads the key first if {@link DotChains} need to know which writes have been replaced. */
    private void findChain() {
        if (!coordinator.chains.of(key).areTooMany(context, coordinator.options.siblingLimits())) {
            assignVersion();
            return;
        }
        int w = coordinator.ring.members().config().w(); // This write may need fewer copies.
        ReadRound copies = new ReadRound(this, w, w);
        read = copies;
        watchForSilence(copies);
        begin(
                copies,
                () -> {
                    coordinator.chains.update(
                            key, known -> known.learn(copies.copiesOfOwners(), w));
                    assignVersion();
                });
    }

    /** Returns the whole copy, because {@link DotChains} need to know which values are left. */
    @Override
    Cell keep(Cell found) {
        return found;
    }

    @Override
    void onReadFailure(RequestRound failed) {
        if (quorums.siblings()) {
            assignVersion(); // The write begins a new chain.
        } else {
            super.onReadFailure(failed);
        }
    }

    @Override
    Cell newCell(Version version, long nowMillis) {
        if (!quorums.siblings()) {
            return super.newCell(version, nowMillis);
        }
        Siblings seen = coordinator.chains.add(key, context, version);
        return value == null ? seen : seen.adding(value.cell(seen.version(), nowMillis));
    }

    /** Returns the context with which a repeated write replaces this one. */
    @Override
    @Nullable Siblings repeatWith() {
        Siblings seen = cell == null ? context : Siblings.of(cell).context();
        return quorums.siblings() ? seen : null;
    }
}
