package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.protocol.Reply;

import java.util.List;

/**
 * The answers of each node in the rounds of a request, at the time when the client got its answer.
 *
 * @param asked the answers before the cell was sent to all replicas. {@link Round#NONE} for a
 *     sloppy write that was sent to all replicas at once
 * @param stored the answers of the replicas that were asked to store the cell. {@link Round#NONE}
 *     for a write that failed earlier, and for a read unless it had to store the newest value on
 *     more replicas
 */
public record ReplicaAnswersReport(boolean strict, Round asked, Round stored) {

    /** One round, with the number of answers that it needed. */
    public record Round(int required, List<ReplicaAnswer> replicas) {

        /** A round that did not take place. */
        public static final Round NONE = new Round(0, List.of());

        boolean hasOverloadedReplica() {
            return replicas.stream().anyMatch(node -> node.refusal() == Reply.Reason.OVERLOADED);
        }
    }
}
