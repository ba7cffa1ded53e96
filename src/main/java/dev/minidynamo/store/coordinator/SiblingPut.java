package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome.Conflict;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * A write of a key that keeps {@link Siblings}, such as a shopping cart (Dynamo §4.4). It replaces
 * the values that its client has read, and no others.
 *
 * <p>{@link DotChains} decide about its version, and its cell contains the client's context. If a
 * change of the ring makes the key an ordinary one, the write goes on like any {@link Put}.
 */
final class SiblingPut extends Put {

    /** The versions that the client has read. */
    private final Siblings context;

    SiblingPut(
            Key key,
            @Nullable ValueToWrite value,
            OperationOptions options,
            ReplicaSelector replicas,
            VersionSource versionSource,
            DotChainCache chains,
            RoundRunner runner,
            Consumer<WriteOutcome> done) {
        super(key, value, options, replicas, versionSource, chains, runner, done);
        this.context = options.context() == null ? Siblings.NONE : options.context();
    }

    @Override
    void readIfNeeded() {
        if (!quorums.siblings()) {
            super.readIfNeeded();
        } else if (cell != null) {
            writeIfReachable();
        } else if (versionSource.isTooFarAhead(context.version())) {
            answer(new Conflict(DecidingCause.Plain.FOREIGN_CONTEXT, report()));
        } else {
            versionSource.observe(context.version());
            findChain();
        }
    }

    /**
     * Reads the key first if {@link DotChains} need to know which writes have been replaced. If
     * this read fails or is slow, the write begins a new chain.
     */
    private void findChain() {
        if (!chains.of(key).areTooMany(context, chains.limits())) {
            writeIfReachable();
            return;
        }
        // The read uses the W of the cluster, because the W of this write may be lower.
        int w = replicas.config().w();
        ReadRound round = ReadRound.ofValues(key, replicas, w, w);
        readRound = round;
        Runnable onQuorum =
                () -> {
                    chains.update(key, known -> known.learn(round.copiesOfOwners(), w));
                    writeIfReachable();
                };
        runner.expireAfter(replicas.fallbackAfterMillis(), round);
        runner.run(round, onQuorum, this::writeIfReachable);
    }

    @Override
    Cell newCell(Version version, long nowMillis) {
        if (!quorums.siblings()) {
            return super.newCell(version, nowMillis);
        }
        Siblings seen = chains.add(key, context, version);
        return value == null ? seen : seen.adding(value.cell(seen.version(), nowMillis));
    }

    /** Returns the context with which a repeated write replaces this one. */
    @Override
    @Nullable Siblings contextForRetry() {
        Siblings seen = cell == null ? context : Siblings.of(cell).context();
        return quorums.siblings() ? seen : null;
    }
}
