package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** How a put or delete ended (promise P2). */
public sealed interface WriteOutcome {

    ReplicaAnswersReport rounds();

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
    record Written(Version version, ReplicaAnswersReport rounds) implements WriteOutcome {}

    /**
     * No replica has stored the write, and it will never appear.
     *
     * @param advice what the client can do, or null if it should just retry at another node
     */
    record Rejected(
            String why, @Nullable String advice, int live, int needed, ReplicaAnswersReport rounds)
            implements WriteOutcome {

        public Rejected(String why, int live, int needed, ReplicaAnswersReport rounds) {
            this(why, null, live, needed, rounds);
        }
    }

    /** The write was not stored; {@code why} says what the client must do first. */
    record Conflict(String why, ReplicaAnswersReport rounds) implements WriteOutcome {

        public static final String FOREIGN_CONTEXT =
                "the context is none that this cluster has given";
    }

    /**
     * The condition of the write is false. The write was not stored, and will never appear.
     *
     * @param current the version of the key's value, or null if the key has no value
     */
    record ConditionFailed(@Nullable Version current, ReplicaAnswersReport rounds)
            implements WriteOutcome {}

    /**
     * A conditional write was proposed, but its coordinator could not finish it or find out whether
     * another one has. It may have taken effect, or may do so later.
     */
    record Unsettled(String why, int needed, ReplicaAnswersReport rounds) implements WriteOutcome {}

    /**
     * Fewer than W replicas acknowledged the write, and it may appear later. {@code repeatWith} is
     * the context for repeating the write, or null if none is needed.
     */
    record Indeterminate(
            int acks, int needed, @Nullable Siblings repeatWith, ReplicaAnswersReport rounds)
            implements WriteOutcome {}

    /** Fewer than W replicas acknowledged, because disks are full. The write may appear later. */
    record DiskFull(
            int acks, int needed, @Nullable Siblings repeatWith, ReplicaAnswersReport rounds)
            implements WriteOutcome {}
}
