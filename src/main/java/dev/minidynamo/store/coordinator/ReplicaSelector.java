package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.ReplicaAnswer.Kind;
import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The owners of a key on the current ring, and the fallbacks that may stand in for an owner that
 * cannot be reached (Dynamo §4.6).
 *
 * @param leaving a member that is leaving the ring and hands over its data, or null
 * @param ownersOnly whether fallbacks are left out, as in a strict request
 */
record ReplicaSelector(
        NodeId self,
        PreferenceList nodes,
        @Nullable NodeId leaving,
        boolean ownersOnly,
        FailureDetector failureDetector) {

    List<NodeId> primaries() {
        return nodes.primaries();
    }

    /** Returns the owners as participants of a new round. None of them has been asked yet. */
    List<RoundParticipant> participants() {
        List<RoundParticipant> owners = new ArrayList<>();
        for (NodeId owner : primaries()) {
            RoundParticipant one = new RoundParticipant(owner, owner);
            one.answer = isDown(owner) ? Kind.DOWN : Kind.UNASKED;
            owners.add(one);
        }
        return owners;
    }

    /** Returns the report of a request for which no replica was asked. */
    ReplicaAnswersReport.Round unasked() {
        return new ReplicaAnswersReport.Round(
                0, participants().stream().map(one -> one.report(one.answer)).toList());
    }

    boolean isDown(NodeId node) {
        return !failureDetector.isUp(node);
    }

    private boolean isOverdue(NodeId node) {
        return failureDetector.liveness(node) != Liveness.UP;
    }

    /** Returns how many of the key's N copies can be stored now; see {@link WriteQuorumRule}. */
    int live() {
        return (int)
                Stream.concat(primaries().stream(), fallbacks().stream())
                        .filter(node -> !isDown(node))
                        .limit(primaries().size())
                        .count();
    }

    /** Returns the nodes that may store a hint, as a new list for {@link #standIn}. */
    List<NodeId> fallbacks() {
        return ownersOnly ? new ArrayList<>() : new ArrayList<>(nodes.fallbacks());
    }

    /**
     * Returns the nodes that may answer a read instead of an owner. A node that is leaving the ring
     * comes first, because it still has the data that it owned.
     */
    List<NodeId> fallbacksToAsk() {
        List<NodeId> nodes = fallbacks();
        if (leaving != null && !ownersOnly) {
            nodes.remove(leaving);
            nodes.addFirst(leaving);
        }
        return nodes;
    }

    /**
     * Removes the next fallback from the list, and returns it as the node that stands in for an
     * owner. Skips fallbacks that are down, and prefers those that are not suspected. Returns null
     * if none is left.
     */
    @Nullable RoundParticipant standIn(NodeId owner, List<NodeId> fallbacks) {
        fallbacks.removeIf(this::isDown);
        fallbacks.sort(Comparator.comparing(this::isOverdue));
        return fallbacks.isEmpty() ? null : new RoundParticipant(fallbacks.removeFirst(), owner);
    }
}
