package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.StrictRounds.Copies;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Ballot;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * A client's write that takes effect only if its key is as the client expects (P18). It checks the
 * condition, supplies the cell for each {@link PaxosAttempt}, and decides what to tell the client.
 */
final class ConditionalPut implements Proposer<WriteOutcome> {

    private final ConditionalWrite write;
    private final int w;
    private final LongSupplier nowMillis;

    /** The client's cell, from the moment at which it could take effect; otherwise null. */
    private @Nullable ProposedCell proposed;

    /**
     * The version of the value against which {@link #chooseCell} has last checked the condition. A
     * refusal names this version, because the time, and so the value's expiry, can change
     * meanwhile.
     */
    private @Nullable Version checked;

    ConditionalPut(ConditionalWrite write, int w, LongSupplier nowMillis) {
        this.write = write;
        this.w = w;
        this.nowMillis = nowMillis;
    }

    @Override
    public @Nullable WriteOutcome resultOfRead(Copies key, StrictRounds rounds) {
        Version current = valueVersion(key);
        WriteCondition condition = write.condition();
        return proposed != null
                        || condition.holdsFor(current)
                        || condition.needsSettling(key.newest())
                ? null
                : new WriteOutcome.ConditionFailed(current, rounds.report());
    }

    @Override
    public @Nullable WriteOutcome resultOfEarlierAttempt(Copies key, StrictRounds rounds) {
        if (proposed == null) {
            return null;
        }
        return switch (proposed.fate(key.version())) {
            case OPEN -> null;
            case WON -> new WriteOutcome.Written(proposed.cell().version(), rounds.report());
            case LOST -> {
                proposed = null;
                yield resultOfRead(key, rounds);
            }
            case UNKNOWN -> failure(DecidingCause.Plain.OVERTAKEN, rounds);
        };
    }

    /** The cell keeps its first version in all attempts, so that it takes effect only once (P6). */
    @Override
    public @Nullable Cell chooseCell(Ballot ballot, Copies key) {
        checked = valueVersion(key);
        if (!write.condition().holdsFor(checked)) {
            return null;
        }
        if (proposed == null) {
            proposed =
                    new ProposedCell(
                            write.cell(ballot.version(), nowMillis.getAsLong()), ballot.base());
        }
        return proposed.cell();
    }

    @Override
    public WriteOutcome resultWithoutChange(Copies key, StrictRounds rounds) {
        return proposed == null
                ? new WriteOutcome.ConditionFailed(checked, rounds.report())
                : failure(DecidingCause.Plain.EXPIRED_AFTER_PROPOSAL, rounds);
    }

    @Override
    public boolean hasProposed(Version version) {
        return proposed != null && proposed.cell().version().equals(version);
    }

    @Override
    public @Nullable WriteOutcome resultOfCommit(Version decided, StrictRounds rounds) {
        return hasProposed(decided) ? new WriteOutcome.Written(decided, rounds.report()) : null;
    }

    @Override
    public WriteOutcome failure(DecidingCause cause, StrictRounds rounds) {
        if (rounds.failedForFullDisk()) {
            return new WriteOutcome.DiskFull(
                    cause, cause.committedCopies(), w, null, rounds.report());
        }
        return proposed == null
                ? new WriteOutcome.Rejected(
                        cause, rounds.replicas().reachableCopies(), w, rounds.report())
                : new WriteOutcome.Unsettled(cause, w, rounds.report());
    }

    @Override
    public void observeKey(@Nullable Version version) {
        if (proposed != null) {
            proposed.observeKey(version);
        }
    }

    @Override
    public void observeSuccessor(Version successor, @Nullable Version base) {
        if (proposed != null) {
            proposed.observeSuccessor(successor, base);
        }
    }

    @Override
    public boolean replacesValue() {
        return !write.condition().holdsFor(null);
    }

    /** Returns the version that a read would report for the key's value, or null for no value. */
    private @Nullable Version valueVersion(Copies key) {
        List<Cell.Live> values =
                key.newest() == null
                        ? List.of()
                        : Siblings.of(key.newest()).shownAt(nowMillis.getAsLong());
        return values.isEmpty() ? null : values.getLast().version();
    }
}
