package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.StrictRounds.Copies;
import dev.minidynamo.store.coordinator.operation.BytesInFlight;
import dev.minidynamo.store.coordinator.operation.ConditionalWrite;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Ballot;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A write that takes effect only if its key is as the client expects (P18). Dynamo has no such
 * write, and R + W &gt; N is not enough for one: two writers can both read the old value before
 * either has stored the new one.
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
 * conditional write of the key, or a {@code ProposalSweeper}, finishes what was proposed.
 */
final class ConditionalPut {

    private static final String CONTENDED =
            "the request timed out while other conditional writes of this key were in progress";

    /** What an attempt has read in step 3, after it had stored its ballot. */
    private record Prepared(Ballot ballot, Copies proposal, Copies key) {}

    private final ConditionalWrite write;
    private final OperationOptions options;
    private final Supplier<ReplicaSelector> currentReplicas;
    private final Predicate<NodeId> supportsConditions;
    private final VersionSource versionSource;
    private final KeyTurns.Turn turn;
    private final BallotBackoff backoff;
    private final RoundRunner runner;
    private final Consumer<WriteOutcome> done;

    /** The rounds of the current attempt. */
    private StrictRounds rounds;

    /** The client's cell, from the moment at which it could take effect; otherwise null. */
    private @Nullable ProposedCell proposed;

    /** Whether other writers have delayed this request, which explains a timeout. */
    private boolean contended;

    ConditionalPut(
            ConditionalWrite write,
            OperationOptions options,
            Supplier<ReplicaSelector> currentReplicas,
            Predicate<NodeId> supportsConditions,
            VersionSource versionSource,
            KeyTurns.Turn turn,
            BallotBackoff backoff,
            RoundRunner runner,
            Consumer<WriteOutcome> done) {
        this.write = write;
        this.options = options;
        this.currentReplicas = currentReplicas;
        this.supportsConditions = supportsConditions;
        this.versionSource = versionSource;
        this.turn = turn;
        this.backoff = backoff;
        this.runner = runner;
        this.done = done;
        this.rounds = newRounds();
    }

    void start() {
        if (runner.memory().isNodeFull()) {
            fail(BytesInFlight.OVERLOADED);
        } else {
            runner.memory().addUntilRelease(write.bytes());
            readKeyIfAllowed();
        }
    }

    /** Begins a new attempt, on the current ring. */
    void restart() {
        forgetAttempt();
        readKeyIfAllowed();
    }

    private void forgetAttempt() {
        runner.forgetRounds();
        rounds = newRounds();
    }

    private StrictRounds newRounds() {
        return new StrictRounds(
                write.key(), options, currentReplicas.get(), runner, this::failRound);
    }

    // ---- 1. check the condition

    private void readKeyIfAllowed() {
        ClusterConfig cluster = rounds.replicas().config();
        String notStrict =
                ConditionalWrite.whyNotStrict(options, cluster, rounds.replicas().keepsSiblings());
        List<String> unreported =
                cluster.ids().stream()
                        .filter(supportsConditions.negate())
                        .map(NodeId::value)
                        .toList();
        if (notStrict != null) {
            fail(notStrict);
        } else if (unreported.isEmpty()) {
            readKey(this::checkCondition);
        } else if (backoff.mayAwaitMembers()) {
            runner.retryAfter(backoff.nextPauseMillis(), this::restart);
        } else {
            fail(
                    "conditional writes need version 1.3.0 or later on every member, and these"
                            + " members have not reported such a version: "
                            + String.join(", ", unreported),
                    "upgrade or start them, and then retry");
        }
    }

    private void checkCondition(Copies key) {
        if (proposed != null) {
            ProposedCell own = proposed;
            readBallot(ballot -> checkFate(own, key, ballot));
        } else if (!conditionHolds(key) && !write.condition().needsSettling(key.newest())) {
            refuse(key);
        } else if (turn.tryTake()) {
            readBallot(ballot -> awaitOtherBallot(key, ballot));
        } else {
            awaitTurn();
        }
    }

    /**
     * A waiting request keeps its value in memory, so it leaves half of the memory to other keys.
     */
    private void awaitTurn() {
        contended = true;
        forgetAttempt();
        if (runner.memory().isNodeHalfFull()) {
            fail(BytesInFlight.OVERLOADED);
        } else {
            long millis = Math.min(backoff.patienceMillis(), runner.deadline().remainingMillis());
            turn.onFree(runner.waitAtMost(Math.max(1, millis), this::restart));
        }
    }

    private boolean conditionHolds(Copies key) {
        return write.condition().holdsFor(valueVersion(key));
    }

    /** Returns the version that a read would report for the key's value, or null for no value. */
    private @Nullable Version valueVersion(Copies key) {
        List<Cell.Live> values =
                key.newest() == null
                        ? List.of()
                        : Siblings.of(key.newest()).shownAt(versionSource.nowMillis());
        return values.isEmpty() ? null : values.getLast().version();
    }

    /** Continues a request whose cell was proposed in an earlier attempt. */
    private void checkFate(ProposedCell own, Copies key, Copies ballot) {
        switch (own.fate(key.version())) {
            case OPEN -> awaitOtherBallot(key, ballot);
            case WON -> answer(new WriteOutcome.Written(own.cell().version(), rounds.report()));
            case LOST -> {
                proposed = null;
                checkCondition(key);
            }
            case UNKNOWN -> fail("other writes have changed this key in the meantime");
        }
    }

    // ---- 2. store a ballot

    /**
     * Another ballot is finished if the key has reached its version, or its proposal is cleared.
     */
    private void awaitOtherBallot(Copies key, Copies ballot) {
        Version other = backoff.awaited();
        if (other == null || !key.isOlderThan(other)) {
            storeBallot(key, ballot);
            return;
        }
        rounds.read(
                HiddenKey.PROPOSAL,
                proposal -> {
                    if (proposal.newest() instanceof Cell.Tombstone
                            && !proposal.isOlderThan(other)) {
                        backoff.stopAwaiting(other);
                        restart();
                    } else {
                        giveWay();
                    }
                });
    }

    private void giveWay() {
        contended = true;
        runner.retryAfter(backoff.nextPauseMillis(), this::restart);
    }

    private void storeBallot(Copies key, Copies lastBallot) {
        new VersionAssignment(options, versionSource, runner)
                .run(
                        version -> {
                            Ballot ballot = new Ballot(version, key.version());
                            backoff.stopAwaiting(version);
                            rounds.store(
                                    lastBallot,
                                    ballot.toCell(),
                                    backoff.timeUntil(() -> readProposalAndKey(ballot)));
                        },
                        this::fail);
    }

    // ---- 3. read the proposal, and then the key

    /**
     * The order matters. Ann stores her cell in the key, and then clears her proposal. If Bob read
     * the key first, he could miss her cell in both places.
     */
    private void readProposalAndKey(Ballot ballot) {
        if (rounds.wasSuperseded()) {
            giveWay();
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
            contended = true;
            clearProposal(prepared, this::restart);
        } else if (conditionHolds(key)) {
            propose(prepared, ownCell(prepared.ballot));
        } else {
            // Decides that no earlier proposal takes effect, even one that a single owner holds.
            clearProposal(prepared, () -> ifStillHighest(prepared.ballot, () -> refuse(key)));
        }
    }

    /** The cell keeps its first version in all attempts, so that it takes effect only once (P6). */
    private Cell ownCell(Ballot ballot) {
        if (proposed == null) {
            proposed =
                    new ProposedCell(
                            write.cell(ballot.version(), versionSource.nowMillis()), ballot.base());
        }
        return proposed.cell();
    }

    private void propose(Prepared prepared, Cell cell) {
        rounds.store(
                prepared.proposal,
                new Proposal(prepared.ballot.version(), cell).toCell(),
                () -> ifStillHighest(prepared.ballot, () -> commit(prepared, cell)));
    }

    // ---- 5. check the ballot

    private void ifStillHighest(Ballot ballot, Runnable decided) {
        readBallot(highest -> {
            if (ballot.version().equals(highest.version())) {
                decided.run();
            } else {
                contended = true;
                restart();
            }
        });
    }

    // ---- 6. store the decided cell, and clear the proposal

    private void commit(Prepared prepared, Cell decided) {
        rounds.store(prepared.key, decided, () -> finish(prepared, decided.version()));
    }

    private void finish(Prepared prepared, Version decided) {
        if (proposed != null && proposed.cell().version().equals(decided)) {
            answer(new WriteOutcome.Written(decided, rounds.report()));
            clearProposal(prepared, () -> {});
            return;
        }
        if (proposed != null) {
            proposed.observeSuccessor(decided, prepared.key.version());
            proposed.observeKey(decided);
        }
        clearProposal(prepared, this::restart);
    }

    private void clearProposal(Prepared prepared, Runnable next) {
        rounds.store(prepared.proposal, Proposal.clearedUpTo(prepared.ballot.version()), next);
    }

    // ---- reads, which also show what the other writers do

    private void readKey(Consumer<Copies> next) {
        rounds.readKey(key -> {
            if (proposed != null) {
                proposed.observeKey(key.version());
            }
            next.accept(key);
        });
    }

    private void readBallot(Consumer<Copies> next) {
        rounds.read(
                HiddenKey.BALLOT,
                copies -> {
                    Ballot ballot = Ballot.in(copies.newest());
                    if (ballot != null) {
                        backoff.observe(ballot.version(), versionSource.nowMillis());
                        if (proposed != null) {
                            proposed.observeSuccessor(ballot.version(), ballot.base());
                        }
                    }
                    next.accept(copies);
                });
    }

    // ---- the answer

    /** Ends a request whose condition is false. */
    private void refuse(Copies key) {
        if (proposed == null) {
            answer(new WriteOutcome.ConditionFailed(valueVersion(key), rounds.report()));
        } else {
            fail("the value expired after the write had been proposed");
        }
    }

    private void failRound(String reason) {
        if (rounds.hasFullDisk()) {
            answer(new WriteOutcome.DiskFull(0, options.quorum(), null, rounds.report()));
        } else {
            fail(reason);
        }
    }

    private void fail(String reason) {
        if (contended && runner.deadline().hasPassed()) {
            fail(CONTENDED, "retry after a short pause, or with a longer timeout");
        } else {
            fail(reason, null);
        }
    }

    private void fail(String why, @Nullable String advice) {
        int w = options.quorum();
        answer(
                proposed == null
                        ? new WriteOutcome.Rejected(
                                why,
                                advice,
                                rounds.replicas().reachableCopies(),
                                w,
                                rounds.report())
                        : new WriteOutcome.Unsettled(why, w, rounds.report()));
    }

    private void answer(WriteOutcome outcome) {
        runner.onClientAnswered();
        turn.end();
        done.accept(outcome);
        runner.memory().release();
    }
}
