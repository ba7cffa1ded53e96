package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.extensions.conditions.StrictRounds.Copies;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Ballot;

import org.jspecify.annotations.Nullable;

/**
 * Finishes or discards what was proposed for a key up to a ballot, and proposes nothing itself. The
 * result says whether that proposal is settled.
 */
record ProposalSettlement(Version abandonedBallot) implements Proposer<Boolean> {

    @Override
    public @Nullable Boolean resultOfRead(Copies key, StrictRounds rounds) {
        return key.isOlderThan(abandonedBallot) ? null : true;
    }

    @Override
    public @Nullable Cell chooseCell(Ballot ballot, Copies key) {
        return null;
    }

    @Override
    public Boolean resultWithoutChange(Copies key, StrictRounds rounds) {
        return true;
    }

    @Override
    public Boolean failure(DecidingCause cause, StrictRounds rounds) {
        return false;
    }
}
