package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.extensions.conditions.StrictRounds.Copies;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Ballot;

import org.jspecify.annotations.Nullable;

/**
 * The purpose for which a request runs {@link PaxosAttempt}s. A proposer lasts for all attempts of
 * its request. It only decides, and sends no messages.
 *
 * @param <R> the result of the request; a method returns null if the request has to go on
 */
interface Proposer<R> {

    /** Returns the result if a strict read of the key is enough to end the request. */
    @Nullable R resultOfRead(Copies key, StrictRounds rounds);

    /** Returns the result if the key and its ballot show what has become of an earlier attempt. */
    default @Nullable R resultOfEarlierAttempt(Copies key, StrictRounds rounds) {
        return null;
    }

    /** Returns the cell to propose in a ballot, or null to leave the key as it is. */
    @Nullable Cell chooseCell(Ballot ballot, Copies key);

    /** Returns the result once it is decided that the key stays as it is. */
    R resultWithoutChange(Copies key, StrictRounds rounds);

    /** Whether the cell with this version is this request's own. */
    default boolean hasProposed(Version version) {
        return false;
    }

    /**
     * Returns the result if the cell that an attempt has stored in the key is this request's own.
     */
    default @Nullable R resultOfCommit(Version decided, StrictRounds rounds) {
        return null;
    }

    /** Returns the result of a request that gives up. */
    R failure(DecidingCause cause, StrictRounds rounds);

    /** Records a version that has been in the key. */
    default void observeKey(@Nullable Version version) {}

    /** Records that a ballot, or a decided cell, builds on a version of the key. */
    default void observeSuccessor(Version successor, @Nullable Version base) {}

    /** Whether a client that is refused will probably read the value, and try again at once. */
    default boolean replacesValue() {
        return false;
    }
}
