package dev.minidynamo.teaching.replay;

import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.replay.capture.Note.Operation;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Something that is worth a step of its own in a replay. Nodes are given by their names; {@code
 * what} is a key and its value, such as "lunch = pizza".
 */
sealed interface ReplayEvent {

    /**
     * A client's request.
     *
     * @param what the key or, for a write, the key and its new value
     * @param answer the answer of the node, or null if there is none
     * @param storedOn where a successful write is stored; otherwise {@link Storage#NOWHERE}
     * @param waited whether a conditional write has waited for other writers
     */
    record Request(
            String node,
            Operation operation,
            String what,
            boolean conditional,
            @Nullable MessageLabel answer,
            Storage storedOn,
            boolean waited)
            implements ReplayEvent {

        boolean isSuccessful() {
            return answer != null && !answer.kind().equals(MessageLabel.NO);
        }

        boolean hasFalseCondition() {
            return MessageLabel.CONDITION_FAILED.equals(answer);
        }

        /**
         * Whether the cluster could not serve the request. A false condition is a regular answer.
         */
        boolean hasFailed() {
            return !isSuccessful() && !hasFalseCondition();
        }
    }

    /** A node takes up a conditional write that was proposed with an earlier ballot. */
    record ProposedAgain(String node, String what) implements ReplayEvent {}

    /**
     * The nodes that have received a write directly, and not through a later repair.
     *
     * @param copies the nodes that have stored it as their own copy
     * @param hints the nodes that have it only as a hint
     * @param newer the nodes that keep a newer value instead
     */
    record Storage(List<String> copies, List<String> hints, List<String> newer) {
        static final Storage NOWHERE = new Storage(List.of(), List.of(), List.of());
    }

    /**
     * A node keeps a hint for another one.
     *
     * @param needless whether the target has the write, and only its answer is missing
     */
    record HintKept(String keeper, String target, String what, boolean needless)
            implements ReplayEvent {}

    /** The ways in which a node gets a value that it has missed. */
    enum DeliveryPath {
        HINT,
        /** A client's write reaches a node that was paused, or is behind a slow link. */
        LATE_WRITE,
        READ_REPAIR,
        ANTI_ENTROPY,
        /** A node that does not own the key sends its copy to an owner. */
        HANDOVER
    }

    /**
     * A node gets a value that it has missed.
     *
     * @param needless whether it already had this value or a newer one
     * @param held what it has afterwards; empty if this is unknown
     */
    record Delivery(
            DeliveryPath path, String from, String to, String what, boolean needless, String held)
            implements ReplayEvent {}

    /** Requests, hints and deliveries that repeat earlier ones, and are summarized in one step. */
    record Repeated(List<ReplayChapter> chapters) implements ReplayEvent {}

    /** An event that shares its step with the repeated chapters that follow it. */
    record Continued(ReplayEvent first, Repeated rest) implements ReplayEvent {}

    /**
     * The state of a node's process has changed.
     *
     * @param before the earlier state of the node, other than starting; null if this is the first
     */
    record ProcessChange(
            String node,
            CollectedReplayNotes.State state,
            CollectedReplayNotes.@Nullable State before)
            implements ReplayEvent {}

    /** A node considers others down, and is the first one to do so. */
    record Suspicion(String observer, List<String> nodes) implements ReplayEvent {}

    /**
     * The faults of the links have changed. The fields describe the new state; both lists are empty
     * if all links work.
     */
    record Network(List<List<String>> sides, List<Link> links) implements ReplayEvent {}

    /** A link with a fault: all messages get lost, or some of them, or they take longer. */
    record Link(String a, String b, boolean cut, int delayMillis, int lossPercent) {}

    enum Change {
        JOINS,
        LEAVES,
        GONE
    }

    record Ring(String node, Change change) implements ReplayEvent {}
}
