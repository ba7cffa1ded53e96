package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Asks every member that is up for its copy and its hints of one key (P16).
 *
 * <p>A write can move while the members answer. Example: n1 lacks it, n4 then delivers its hint to
 * n1 and deletes it, and so n4 lacks it too. But a write only moves from a hint to a store, and
 * from the store of another node to those of the owners; and its source keeps it until it has
 * arrived. So the round asks in the order in which a write moves, in three passes: first all
 * members, then those that are not owners, and then the owners.
 */
final class SweepRound extends RequestRound {

    static final int PASSES = 3;

    private final Key key;
    private final long passMillis;
    private final Deque<List<RoundParticipant>> passes = new ArrayDeque<>();

    private @Nullable Cell newest;

    /**
     * The cell whose version the requests of the current pass name, so that it is not sent again.
     */
    private @Nullable Cell known;

    /**
     * @param found what an ordinary read has found
     */
    SweepRound(Key key, ReplicaSelector replicas, @Nullable Cell found, long passMillis) {
        super(replicas.allMembers(), /* needed= */ 0);
        this.key = key;
        this.passMillis = passMillis;
        this.newest = found;
        List<NodeId> owners = replicas.owners();
        passes.add(participants);
        passes.add(participants.stream().filter(node -> !owners.contains(node.id)).toList());
        passes.add(participants.stream().filter(node -> owners.contains(node.id)).toList());
    }

    @Override
    List<RoundAction> start(long nowNanos) {
        return nextPass(nowNanos);
    }

    @Override
    List<RoundAction> onReply(RoundParticipant from, Reply reply, long nowNanos) {
        switch (reply) {
            case Reply.Found(Cell cell) -> {
                from.recordCopy(cell);
                newest = newest == null ? cell : CellMerge.join(newest, cell);
            }
            case Reply.Same() -> from.recordCopy(known);
            case Reply.Missing() -> from.recordCopy(null);
            default -> from.recordFailure(reply);
        }
        return isOver() && !isExpired() ? nextPass(nowNanos) : List.of();
    }

    @Override
    List<RoundAction> onTimer(long nowNanos) {
        return List.of();
    }

    private List<RoundAction> nextPass(long nowNanos) {
        known = newest instanceof Siblings ? null : newest;
        Request read =
                new Request.Read(key, known == null ? null : known.version(), /* sloppy= */ true);
        List<RoundAction> actions = new ArrayList<>();
        while (actions.isEmpty() && !passes.isEmpty()) {
            for (RoundParticipant node : passes.remove()) {
                if (!node.hasFailed()) {
                    actions.add(node.prepareSend(read, nowNanos).within(passMillis));
                }
            }
        }
        return actions;
    }

    @Override
    VoteCount.State quorum() {
        return passes.isEmpty() && isOver() ? VoteCount.State.REACHED : VoteCount.State.PENDING;
    }

    @Nullable Cell newest() {
        return newest;
    }

    @Override
    boolean isCounted(RoundParticipant node) {
        return node.hasReportedCopy();
    }

    @Override
    Kind answerOf(RoundParticipant node) {
        if (!node.hasReportedCopy() || (newest != null && node.holds(newest))) {
            return node.answer;
        }
        return node.cell == null ? Kind.MISSING : Kind.STALE;
    }
}
