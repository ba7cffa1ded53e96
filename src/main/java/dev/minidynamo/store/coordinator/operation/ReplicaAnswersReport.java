package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The answers of each node in the rounds of a request, at the time when the client got its answer.
 *
 * @param asked the answers before the cell was sent to all replicas. {@link Round#NONE} for a
 *     sloppy write that was sent to all replicas at once
 * @param stored the answers of the replicas that were asked to store the cell. {@link Round#NONE}
 *     for a write that failed earlier, and for a read unless it had to store the newest value on
 *     more replicas
 * @param steps all rounds of the last attempt of a conditional write, in their order; empty for
 *     other requests
 * @param waitedMicros how long other writers of the key have delayed a conditional write
 */
public record ReplicaAnswersReport(
        boolean strict, Round asked, Round stored, List<Step> steps, long waitedMicros) {

    public ReplicaAnswersReport(boolean strict, Round asked, Round stored) {
        this(strict, asked, stored, List.of(), 0);
    }

    /** Returns the last round in which a conditional write has read the client's key, or null. */
    public @Nullable Step lastReadOfKey() {
        return steps.reversed().stream()
                .filter(step -> step.subject() == null && !step.stores())
                .findFirst()
                .orElse(null);
    }

    public ReplicaAnswersReport withWait(long micros) {
        return new ReplicaAnswersReport(strict, asked, stored, steps, micros);
    }

    /**
     * A round of a conditional write.
     *
     * @param subject the hidden key that the round was about, or null for the client's key
     * @param stores whether the replicas were asked to store a cell, rather than for their copies
     */
    public record Step(@Nullable HiddenKey subject, boolean stores, Round round) {}

    /** One round, with the number of answers that it needed. */
    public record Round(int required, List<ReplicaAnswer> replicas) {

        /** A round that did not take place. */
        public static final Round NONE = new Round(0, List.of());

        public List<Vote> votes() {
            return replicas.stream()
                    .map(node -> new Vote(node.node(), node.fallbackFor(), node.exclusion()))
                    .toList();
        }

        boolean hasOverloadedReplica() {
            return replicas.stream().anyMatch(node -> node.isRefusal(Reply.Reason.OVERLOADED));
        }
    }
}
