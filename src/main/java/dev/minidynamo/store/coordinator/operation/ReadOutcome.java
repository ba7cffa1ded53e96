package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** How a get ended. */
public sealed interface ReadOutcome {

    ReplicaAnswersReport rounds();

    /**
     * Returns the outcome for the client if {@code newest} is the newest cell that the replicas
     * returned. Values that have expired at {@code nowMillis} are left out.
     */
    static ReadOutcome of(
            @Nullable Cell newest,
            boolean keepsSiblings,
            long nowMillis,
            ReplicaAnswersReport rounds) {
        if (newest instanceof Siblings || (newest != null && keepsSiblings)) {
            Siblings held = Siblings.of(newest);
            List<Cell.Live> alive = held.shownAt(nowMillis);
            return alive.isEmpty() ? new NotFound(held, rounds) : new Several(held, alive, rounds);
        }
        return newest instanceof Cell.Live live && !live.isDeadAt(nowMillis)
                ? new Value(live, rounds)
                : new NotFound(newest, rounds);
    }

    default DecidingCause cause() {
        return DecidingCause.Quorum.reachedIn(DecidingCause.Stage.READ, rounds().asked());
    }

    /** Returns what each node answered when it was asked for its copy. */
    default List<ReplicaAnswer> replicas() {
        return rounds().asked().replicas();
    }

    /**
     * Returns the nodes that have not answered. For a complete read, they may hold a newer write.
     */
    default List<NodeId> unheard() {
        return replicas().stream()
                .filter(node -> !node.answer().isAnswer())
                .map(ReplicaAnswer::node)
                .toList();
    }

    /** Returns the newest cell that was read, even if it has no value, or null. */
    default @Nullable Cell newest() {
        return switch (this) {
            case Value value -> value.cell();
            case Several several -> several.held();
            case NotFound nothing -> nothing.winner();
            case Unavailable _ -> null;
        };
    }

    /** Whether the read has failed, and a node was too busy or had no memory for it. */
    default boolean failedUnderOverload() {
        return this instanceof Unavailable && rounds().asked().hasOverloadedReplica();
    }

    /** Returns the values that the client gets. */
    default List<Cell.Live> values() {
        return switch (this) {
            case Value value -> List.of(value.cell());
            case Several several -> several.alive();
            case NotFound _, Unavailable _ -> List.of();
        };
    }

    /** Returns the size of the values that the client gets. */
    default long valueBytes() {
        long bytes = 0;
        for (Cell.Live value : values()) {
            bytes += value.valueBytes();
        }
        return bytes;
    }

    /** The newest value among the answers of R replicas. */
    record Value(Cell.Live cell, ReplicaAnswersReport rounds) implements ReadOutcome {}

    /**
     * The values of a key that keeps siblings. {@code held} is the whole cell, and {@code alive}
     * contains at least one value, without expired ones.
     */
    record Several(Siblings held, List<Cell.Live> alive, ReplicaAnswersReport rounds)
            implements ReadOutcome {}

    /** No value: the newest cell is a tombstone or has expired, or no replica has the key. */
    record NotFound(@Nullable Cell winner, ReplicaAnswersReport rounds) implements ReadOutcome {}

    /** Fewer than R replicas answered, or fewer than W stored the answer of a strict read. */
    record Unavailable(DecidingCause cause, int answered, int needed, ReplicaAnswersReport rounds)
            implements ReadOutcome {}
}
