package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;

/**
 * Asks the replicas of a key for their copies (Dynamo §4.5).
 *
 * <p>All N owners are asked. A coordinator that owns the key reads its own copy first, and includes
 * the version of this copy in its requests. So only replicas with another version send a value.
 *
 * <p>A sloppy read also asks one fallback for each owner that is down, and one more whenever the
 * nodes that are left cannot reach the quorum. A fallback knows the key only if it holds a hint,
 * and this hint may be old. So a fallback's answer counts only under two conditions:
 *
 * <ul>
 *   <li>An owner has answered, or no owner can answer any more. Example: n1 holds a delete, and the
 *       fallback n4 holds an older value as a hint. If the answer of n4 counted alone, the deleted
 *       value would come back (P7).
 *   <li>The fallback holds a hint, or another node has returned a value. A fallback without a hint
 *       does not know whether the key was written (P3).
 * </ul>
 */
final class ReadRound extends RequestRound {

    private final int neededForNothing;
    private final List<NodeId> fallbacks;
    private @Nullable Cell own;
    private @Nullable Cell newest;

    /**
     * @param neededForNothing the number of replicas that must answer if none of them holds a copy
     */
    ReadRound(KeyOperation<?> operation, int needed, int neededForNothing) {
        super(operation, needed);
        this.neededForNothing = neededForNothing;
        this.fallbacks = replicas.fallbacksToAsk();
        List.copyOf(participants).stream()
                .filter(RoundParticipant::hasFailed)
                .forEach(this::replace);
    }

    @Override
    void start() {
        RoundParticipant self = of(replicas.self());
        if (self == null || !self.isOpen()) {
            askOthers();
        } else if (quorum() != VoteCount.State.IMPOSSIBLE) {
            read(self);
            // The own replica answers in the next task, unless it has to copy the key first.
            operation.after(0, this::askOthers);
        }
    }

    private void askOthers() {
        if (!isExpired()) {
            participants.stream().filter(one -> one.answer == Kind.UNASKED).forEach(this::read);
        }
    }

    private void read(RoundParticipant node) {
        Version known = own == null || own instanceof Siblings ? null : own.version();
        ask(node, new Request.Read(operation.key, known, !replicas.ownersOnly()));
    }

    @Override
    void on(RoundParticipant from, Reply reply) {
        switch (reply) {
            case Reply.Found(Cell cell) -> tells(from, cell);
            case Reply.Same() -> tells(from, own);
            case Reply.Missing() -> tells(from, null);
            default -> from.failed(reply);
        }
        if (from.hasFailed() && !operation.isAnswered() && quorum() == VoteCount.State.IMPOSSIBLE) {
            replace(from);
        }
        if (from.node.equals(replicas.self())) {
            own = from.cell;
        }
        askOthers();
    }

    private void tells(RoundParticipant from, @Nullable Cell cell) {
        from.tells(cell);
        if (cell != null) {
            newest = newest == null ? cell : CellMerge.join(newest, cell);
        }
    }

    private void replace(RoundParticipant failed) {
        RoundParticipant next = replicas.standIn(failed.owner, fallbacks);
        if (next != null) {
            participants.add(next);
        }
    }

    /** Ends the round. Only called for a read that a write can do without; see {@link Put}. */
    @Override
    void onSilence() {
        expire();
    }

    // ---- which answers count

    @Override
    VoteCount.State quorum() {
        int counted = answered();
        int open = isOver() ? 0 : mayCount() - counted;
        VoteCount.State state =
                new VoteCount(counted, open, newest == null ? neededForNothing : needed).state();
        return state == VoteCount.State.REACHED && !foundValue() && hintMayCome()
                ? VoteCount.State.PENDING
                : state;
    }

    /** Returns the number of answers that count so far. */
    int answered() {
        return count(one -> one.hasTold() && (one.isOwner() || counts(one)));
    }

    private boolean counts(RoundParticipant fallback) {
        return fallbacksCount() && (fallback.cell != null || foundValue());
    }

    private int mayCount() {
        return count(one -> !one.hasFailed());
    }

    private int count(Predicate<RoundParticipant> which) {
        int count = 0;
        for (RoundParticipant one : participants) {
            count += which.test(one) ? 1 : 0;
        }
        return count;
    }

    private boolean fallbacksCount() {
        return isExpired()
                || participants.stream().anyMatch(one -> one.isOwner() && one.hasTold())
                || participants.stream().noneMatch(one -> one.isOwner() && one.isOpen());
    }

    private boolean foundValue() {
        return newest != null && newest.hasValue();
    }

    private boolean hintMayCome() {
        return !isExpired()
                && participants.stream().anyMatch(one -> one.isOpen() && !one.isOwner());
    }

    boolean isAwaited() {
        return participants.stream().anyMatch(one -> one.answer == Kind.PENDING);
    }

    // ---- what the replicas hold

    @Nullable Cell newest() {
        return newest;
    }

    /** Returns the copies of the owners that have answered, for a key that keeps siblings. */
    List<Siblings> copiesOfOwners() {
        return participants.stream()
                .filter(one -> one.isOwner() && one.cell != null)
                .map(one -> Siblings.of(one.cell))
                .toList();
    }

    /** Releases all values to free memory. Replicas are not repaired after that. */
    void forget() {
        own = null;
        newest = null;
        participants.forEach(one -> one.cell = null);
    }

    @Nullable RoundParticipant of(NodeId node) {
        for (RoundParticipant one : participants) {
            if (one.node.equals(node)) {
                return one;
            }
        }
        return null;
    }

    /** Returns the owners that have answered and lack the newest cell. */
    List<RoundParticipant> stale() {
        return participants.stream()
                .filter(one -> one.isOwner() && answerOf(one) == Kind.STALE)
                .toList();
    }

    @Override
    Kind answerOf(RoundParticipant one) {
        if (!one.hasTold() || (newest != null && one.holds(newest))) {
            return one.answer;
        }
        boolean behind = newest != null && (one.isOwner() || one.cell != null);
        return behind ? Kind.STALE : Kind.MISSING;
    }
}
