package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.NodeId;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the copies of a write, of which W are needed (Dynamo §4.6).
 *
 * <p>Each owner of the key has one place. The place is filled by a copy on the owner's disk, or by
 * a hint that a fallback keeps for the owner. The hint is deleted once the owner has the write, so
 * owner and fallback together fill only one place (P1).
 */
final class WriteQuorumRule {

    private WriteQuorumRule() {}

    /** Counts the owners whose place is filled, by their own copy or by a fallback's hint. */
    static int filled(List<RoundParticipant> participants, Predicate<RoundParticipant> hasCopy) {
        Set<NodeId> owners = new HashSet<>();
        for (RoundParticipant node : participants) {
            if (hasCopy.test(node)) {
                owners.add(node.owner);
            }
        }
        return owners.size();
    }
}
