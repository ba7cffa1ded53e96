package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.extensions.conditions.StrictRounds.Copies;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Ballot;
import dev.minidynamo.store.protocol.Proposal;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Consumer;

/**
 * One attempt to decide the next cell of a key (P18). R + W &gt; N is not enough for a conditional
 * write: two writers can both read the old value before either has stored the new one.
 *
 * <p>Repairs spread every cell that one replica has stored. So the writers first agree on the next
 * cell, and only then store it in the key. They agree by Paxos (Lamport, "Paxos Made Simple",
 * 2001), whose state is in the two {@link HiddenKey}s:
 *
 * <ol>
 *   <li>Read the key, and refuse the write if the condition is false.
 *   <li>Store a new version as the {@link Ballot}.
 *   <li>Read the {@link Proposal}, and then the key again.
 *   <li>Store a proposal: the cell that was read if it is newer than the key, or else the own cell.
 *   <li>Read the ballot. If it is still the highest, the proposal is decided, because any higher
 *       ballot is stored later, and its request finds this proposal in step 3.
 *   <li>Store the decided cell in the key, and clear the proposal.
 * </ol>
 *
 * <p>It is safe to begin a new attempt at any point, and to stop for ever at any point. The next
 * conditional write of the key, or a {@code ProposalSweeper}, finishes what was proposed. Steps 1
 * and 2 return to the caller, which may wait for other writers before it goes on.
 */
final class PaxosAttempt<R> {

    /** What an attempt has read in step 3, after it had stored its ballot. */
    private record Prepared(Ballot ballot, Copies proposal, Copies key) {}

    private final StrictRounds rounds;
    private final Proposer<R> proposer;
    private final Consumer<R> done;
    private final Runnable beginAgain;

    /**
     * @param beginAgain runs instead of {@code done} if another writer has come between
     */
    PaxosAttempt(StrictRounds rounds, Proposer<R> proposer, Consumer<R> done, Runnable beginAgain) {
        this.rounds = rounds;
        this.proposer = proposer;
        this.done = done;
        this.beginAgain = beginAgain;
    }

    // ---- 1. read the key, and check the condition

    void readKey(Consumer<Copies> next) {
        rounds.readKey(key -> {
            proposer.observeKey(key.version());
            next.accept(key);
        });
    }

    void checkKey(Copies key, Runnable next) {
        endOrContinue(proposer.resultOfRead(key, rounds), next);
    }

    // ---- 2. store a ballot

    void readLastBallot(Copies key, Consumer<Copies> next) {
        readBallot(last ->
                endOrContinue(
                        proposer.resultOfEarlierAttempt(key, rounds), () -> next.accept(last)));
    }

    /** Takes all remaining steps, with a version that was assigned after the two reads. */
    void storeBallot(Copies key, Copies lastBallot, Version version, long nowMillis) {
        Ballot ballot = new Ballot(version, key.version());
        rounds.store(
                Stage.AGREEMENT_STORE,
                lastBallot,
                ballot.toCell(nowMillis),
                () -> readProposalAndKey(ballot));
    }

    // ---- 3. read the proposal, and then the key

    /**
     * The order matters. Ann stores her cell in the key, and then clears her proposal. If Bob read
     * the key first, he could miss her cell in both places.
     */
    private void readProposalAndKey(Ballot ballot) {
        if (rounds.wasSuperseded()) {
            beginAgain.run();
        } else {
            rounds.read(
                    HiddenKey.PROPOSAL,
                    proposal -> readKey(key -> choose(new Prepared(ballot, proposal, key))));
        }
    }

    // ---- 4. store a proposal

    private void choose(Prepared prepared) {
        Copies key = prepared.key;
        Proposal earlier = Proposal.in(prepared.proposal.newest());
        if (earlier != null && key.isOlderThan(earlier.cell().version())) {
            propose(prepared, earlier.cell()); // It may have been decided.
        } else if (!Objects.equals(key.version(), prepared.ballot.base())) {
            clearProposal(prepared, beginAgain);
        } else {
            Cell own = proposer.chooseCell(prepared.ballot, key);
            if (own == null) {
                proposeNoChange(prepared);
            } else {
                propose(prepared, own);
            }
        }
    }

    private void propose(Prepared prepared, Cell cell) {
        rounds.store(
                Stage.AGREEMENT_STORE,
                prepared.proposal,
                new Proposal(prepared.ballot.version(), cell).toCell(),
                () -> ifStillHighest(prepared.ballot, () -> commit(prepared, cell)));
    }

    /** Decides that no earlier proposal takes effect, even one that a single owner holds. */
    private void proposeNoChange(Prepared prepared) {
        Runnable decided = () -> done.accept(proposer.resultWithoutChange(prepared.key, rounds));
        clearProposal(prepared, () -> ifStillHighest(prepared.ballot, decided));
    }

    // ---- 5. check the ballot

    private void ifStillHighest(Ballot ballot, Runnable decided) {
        readBallot(highest ->
                (ballot.version().equals(highest.version()) ? decided : beginAgain).run());
    }

    // ---- 6. store the decided cell, and clear the proposal

    private void commit(Prepared prepared, Cell decided) {
        Stage stage = proposer.hasProposed(decided.version()) ? Stage.COMMIT : Stage.EARLIER_COMMIT;
        rounds.store(stage, prepared.key, decided, () -> finish(prepared, decided.version()));
    }

    private void finish(Prepared prepared, Version decided) {
        R result = proposer.resultOfCommit(decided, rounds);
        if (result != null) {
            done.accept(result);
            clearProposal(prepared, () -> {});
        } else {
            proposer.observeSuccessor(decided, prepared.key.version());
            proposer.observeKey(decided);
            clearProposal(prepared, beginAgain);
        }
    }

    // ---- what several steps do

    private void clearProposal(Prepared prepared, Runnable next) {
        rounds.store(
                Stage.AGREEMENT_STORE,
                prepared.proposal,
                Proposal.clearedUpTo(prepared.ballot.version()),
                next);
    }

    private void readBallot(Consumer<Copies> next) {
        rounds.read(
                HiddenKey.BALLOT,
                copies -> {
                    Ballot ballot = Ballot.in(copies.newest());
                    if (ballot != null) {
                        proposer.observeSuccessor(ballot.version(), ballot.base());
                    }
                    next.accept(copies);
                });
    }

    private void endOrContinue(@Nullable R result, Runnable next) {
        if (result == null) {
            next.run();
        } else {
            done.accept(result);
        }
    }
}
