package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.coordinator.operation.DecidingCause.Quorum;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** How a put or delete ended (promise P2). */
public sealed interface WriteOutcome {

    ReplicaAnswersReport rounds();

    DecidingCause cause();

    /**
     * Returns each node's answer to the write. If the write ended before it was sent to all
     * replicas, returns the answers that the nodes had given until then.
     */
    default List<ReplicaAnswer> replicas() {
        boolean sent = !rounds().stored().replicas().isEmpty();
        return (sent ? rounds().stored() : rounds().asked()).replicas();
    }

    /** Whether the write was rejected, and a node was too busy or had no memory for its read. */
    default boolean failedUnderOverload() {
        return this instanceof Rejected && rounds().asked().hasOverloadedReplica();
    }

    /** At least W nodes durably hold this version, or one that supersedes it. */
    record Written(Version version, ReplicaAnswersReport rounds) implements WriteOutcome {

        /**
         * A conditional write ends with a read if it finds that another request has finished it.
         */
        @Override
        public DecidingCause cause() {
            return rounds.stored().replicas().isEmpty()
                    ? Quorum.reachedIn(Stage.AGREEMENT_READ, rounds.asked())
                    : Quorum.reachedIn(
                            rounds.steps().isEmpty() ? Stage.WRITE : Stage.COMMIT, rounds.stored());
        }
    }

    /** No replica has stored the write, and it will never appear. */
    record Rejected(DecidingCause cause, int live, int needed, ReplicaAnswersReport rounds)
            implements WriteOutcome {}

    /** The write was not stored, and its client must first read the key. */
    record Conflict(DecidingCause cause, ReplicaAnswersReport rounds) implements WriteOutcome {}

    /**
     * The condition of the write is false. The write was not stored, and will never appear.
     *
     * @param current the version of the key's value, or null if the key has no value
     */
    record ConditionFailed(@Nullable Version current, ReplicaAnswersReport rounds)
            implements WriteOutcome {

        @Override
        public DecidingCause cause() {
            ReplicaAnswersReport.Step read = rounds.lastReadOfKey();
            return new DecidingCause.ConditionFalse(
                    current,
                    Quorum.reachedIn(
                            Stage.AGREEMENT_READ, read == null ? rounds.asked() : read.round()));
        }
    }

    /**
     * A conditional write was proposed, but its coordinator could not finish it or find out whether
     * another one has. It may have taken effect, or may do so later.
     */
    record Unsettled(DecidingCause cause, int needed, ReplicaAnswersReport rounds)
            implements WriteOutcome {}

    /**
     * Fewer than W replicas acknowledged the write, and it may appear later. {@code repeatWith} is
     * the context for repeating the write, or null if none is needed.
     */
    record Indeterminate(
            DecidingCause cause,
            int acks,
            int needed,
            @Nullable Siblings repeatWith,
            ReplicaAnswersReport rounds)
            implements WriteOutcome {}

    /** Fewer than W replicas acknowledged, because disks are full. The write may appear later. */
    record DiskFull(
            DecidingCause cause,
            int acks,
            int needed,
            @Nullable Siblings repeatWith,
            ReplicaAnswersReport rounds)
            implements WriteOutcome {}
}
