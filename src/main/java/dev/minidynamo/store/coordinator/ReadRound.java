package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.BytesInFlight;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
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
 *
 * <p>A full owner misses writes for as long as it is full, so it does not decide a sloppy read
 * (P9). Its answer counts, but all fallbacks are asked too, as <i>witnesses</i> that do not count.
 * Unless R owners with room have answered, the read waits for every node. Example: n1 and n2 are
 * full, so n3 and a hint on n4 have acknowledged a write. If n1 and n2 decided, the key would be
 * missing. {@code FullOwnerRule} exempts clusters without fallbacks.
 */
public final class ReadRound extends RequestRound {

    private final Key key;
    private final ReplicaSelector replicas;
    private final int neededIfMissing;
    private final boolean keepsValues;

    /** The fallbacks that have not been chosen yet. */
    private final List<NodeId> fallbacks;

    /** The fallbacks that are asked because an owner is full. */
    private List<RoundParticipant> witnesses = List.of();

    /** The copy of the coordinator, once it has answered. */
    private @Nullable Cell localCopy;

    private @Nullable Cell newest;

    /**
     * Returns a round that reads whole copies.
     *
     * @param neededIfMissing the number of replicas that must answer if none of them holds a copy
     */
    public static ReadRound ofValues(
            Key key, ReplicaSelector replicas, int needed, int neededIfMissing) {
        return new ReadRound(key, replicas, needed, neededIfMissing, /* keepsValues= */ true);
    }

    /** Returns a round that keeps only the versions of the copies, which is all a write needs. */
    static ReadRound ofVersions(Key key, ReplicaSelector replicas, int needed) {
        return new ReadRound(key, replicas, needed, needed, /* keepsValues= */ false);
    }

    private ReadRound(
            Key key,
            ReplicaSelector replicas,
            int needed,
            int neededIfMissing,
            boolean keepsValues) {
        super(replicas.participants(), needed);
        this.key = key;
        this.replicas = replicas;
        this.neededIfMissing = neededIfMissing;
        this.keepsValues = keepsValues;
        this.fallbacks = replicas.fallbacksForRead();
        List.copyOf(participants).stream()
                .filter(RoundParticipant::hasFailed)
                .forEach(this::addFallbackFor);
    }

    @Override
    List<RoundAction> start(long nowNanos) {
        RoundParticipant self = participant(replicas.self());
        if (self == null || !self.isOpen()) {
            return askRemaining(nowNanos);
        }
        if (quorum() == VoteCount.State.IMPOSSIBLE) {
            return List.of();
        }
        // The other owners are asked in the next task. By then the local replica has answered,
        // unless it has to copy the key first.
        return List.of(self.prepareSend(request(), nowNanos), new RoundAction.SetTimer(0));
    }

    @Override
    List<RoundAction> onTimer(long nowNanos) {
        return askRemaining(nowNanos);
    }

    @Override
    List<RoundAction> onReply(RoundParticipant from, Reply reply, long nowNanos) {
        switch (reply) {
            case Reply.Found(Cell cell) -> recordCopy(from, cell);
            case Reply.Same() -> recordCopy(from, localCopy);
            case Reply.Missing() -> recordCopy(from, null);
            default -> from.recordFailure(reply);
        }
        if (from.hasFailed() && !isClientAnswered() && quorum() == VoteCount.State.IMPOSSIBLE) {
            addFallbackFor(from);
        }
        if (from.id.equals(replicas.self())) {
            localCopy = from.cell;
        }
        return askRemaining(nowNanos);
    }

    @Override
    Cell neededPartOf(Cell found) {
        return keepsValues ? found : new Cell.Tombstone(found.version());
    }

    private List<RoundAction> askRemaining(long nowNanos) {
        addWitnessesIfOwnerIsFull();
        List<RoundAction> actions = new ArrayList<>();
        for (RoundParticipant node : participants) {
            if (node.answer == Kind.UNASKED && !isExpired()) {
                actions.add(node.prepareSend(request(), nowNanos));
            }
        }
        return actions;
    }

    private Request request() {
        Version known =
                localCopy == null || localCopy instanceof Siblings ? null : localCopy.version();
        return new Request.Read(key, known, replicas.usesFallbacks());
    }

    private void recordCopy(RoundParticipant from, @Nullable Cell cell) {
        from.recordCopy(cell);
        if (cell != null) {
            newest = newest == null ? cell : CellMerge.join(newest, cell);
        }
    }

    private void addFallbackFor(RoundParticipant failed) {
        RoundParticipant fallback = replicas.takeFallback(failed.owner, fallbacks);
        if (fallback != null) {
            participants.add(fallback);
        }
    }

    private void addWitnessesIfOwnerIsFull() {
        if (fallbacks.isEmpty() || !witnesses.isEmpty() || isClientAnswered()) {
            return;
        }
        for (RoundParticipant node : participants) {
            if (isFullOwner(node)) {
                witnesses = replicas.allFallbacks(node.id, fallbacks);
                break;
            }
        }
        participants.addAll(witnesses);
    }

    private boolean isFullOwner(RoundParticipant node) {
        return node.isOwner() && !node.hasFailed() && replicas.isFull(node.id);
    }

    // ---- which answers count

    @Override
    VoteCount.State quorum() {
        int counted = answered();
        int open = isOver() ? 0 : mayCount() - counted;
        VoteCount.State state =
                new VoteCount(counted, open, newest == null ? neededIfMissing : needed).state();
        return state == VoteCount.State.REACHED
                        && ((!foundValue() && hintMayCome()) || fullOwnerWouldDecide())
                ? VoteCount.State.PENDING
                : state;
    }

    /** Returns the number of answers that count so far. */
    int answered() {
        return count(this::isCounted);
    }

    @Override
    boolean isCounted(RoundParticipant node) {
        return node.hasReportedCopy() && (node.isOwner() || counts(node));
    }

    @Override
    Exclusion whyNotCounted(RoundParticipant node) {
        if (!node.hasReportedCopy()) {
            return super.whyNotCounted(node);
        }
        if (witnesses.contains(node)) {
            return Exclusion.of(Exclusion.Reason.WITNESS);
        }
        return Exclusion.of(
                node.cell == null && !foundValue()
                        ? Exclusion.Reason.NO_HINT
                        : Exclusion.Reason.BEFORE_OWNERS);
    }

    private boolean counts(RoundParticipant fallback) {
        return fallbacksCount()
                && !witnesses.contains(fallback)
                && (fallback.cell != null || foundValue());
    }

    private int mayCount() {
        return count(node -> !node.hasFailed() && !witnesses.contains(node));
    }

    private int count(Predicate<RoundParticipant> predicate) {
        int count = 0;
        for (RoundParticipant node : participants) {
            count += predicate.test(node) ? 1 : 0;
        }
        return count;
    }

    private boolean fallbacksCount() {
        return isExpired()
                || participants.stream().anyMatch(node -> node.isOwner() && node.hasReportedCopy())
                || participants.stream().noneMatch(node -> node.isOwner() && node.isOpen());
    }

    private boolean foundValue() {
        return newest != null && newest.hasValue();
    }

    private boolean hintMayCome() {
        return !isExpired()
                && participants.stream()
                        .anyMatch(node ->
                                node.isOpen() && !node.isOwner() && !witnesses.contains(node));
    }

    private boolean fullOwnerWouldDecide() {
        return count(this::isFullOwner) > 0
                && replicas.fullOwnerMayHideWrite(needed)
                && count(node -> node.isOwner() && node.hasReportedCopy() && !isFullOwner(node))
                        < needed
                && !isExpired()
                && !isOver();
    }

    boolean awaitsReplies() {
        return participants.stream().anyMatch(node -> node.answer == Kind.PENDING);
    }

    /**
     * Returns why the round has failed.
     *
     * @param stage the purpose of the round in its request
     */
    public DecidingCause failure(Stage stage, long timeoutMillis) {
        if (count(node -> BytesInFlight.NO_MEMORY.equals(node.failedWith)) > 0) {
            return DecidingCause.Plain.OVERLOADED;
        }
        // A strict read that finds no copy needs more answers. That decides only if R is within
        // reach.
        boolean needsMore = newest == null && neededIfMissing > needed && mayCount() >= needed;
        int required = needsMore ? neededIfMissing : needed;
        Stage decisive = needsMore && stage == Stage.READ ? Stage.READ_OF_NOTHING : stage;
        boolean unanswered = count(node -> node.hasReportedCopy() || node.failedWith != null) == 0;
        return unanswered && replicas.reachableCopies() < required
                ? replicas.outOfReach(decisive, required, timeoutMillis)
                : replicas.missedQuorum(decisive, required, report().votes(), timeoutMillis);
    }

    // ---- what the replicas hold

    public @Nullable Cell newest() {
        return newest;
    }

    /** Returns the copies of the owners that have answered, for a key that keeps siblings. */
    List<Siblings> copiesOfOwners() {
        return participants.stream()
                .filter(node -> node.isOwner() && node.cell != null)
                .map(node -> Siblings.of(node.cell))
                .toList();
    }

    /** Releases all values to free memory. Replicas are not repaired after that. */
    void releaseValues() {
        localCopy = null;
        newest = null;
        participants.forEach(node -> node.cell = null);
    }

    @Nullable RoundParticipant participant(NodeId id) {
        for (RoundParticipant node : participants) {
            if (node.id.equals(id)) {
                return node;
            }
        }
        return null;
    }

    /** Returns the owners that have answered and lack the newest cell. */
    List<RoundParticipant> staleOwners() {
        return participants.stream()
                .filter(node -> node.isOwner() && answerOf(node) == Kind.STALE)
                .toList();
    }

    @Override
    Kind answerOf(RoundParticipant node) {
        if (!node.hasReportedCopy() || (newest != null && node.holds(newest))) {
            return node.answer;
        }
        boolean behind = newest != null && (node.isOwner() || node.cell != null);
        return behind ? Kind.STALE : Kind.MISSING;
    }
}
