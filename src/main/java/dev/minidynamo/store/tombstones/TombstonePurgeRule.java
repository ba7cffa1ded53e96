package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.model.NodeId;

import java.util.Map;

/**
 * Decides whether a tombstone that is old enough may be forgotten (P7): only if every node of the
 * ring agrees.
 *
 * <p>Example: n1 and n2 hold the delete, and n3, which is down, still holds the value. If n1 and n2
 * forgot the delete, they would take the value from n3 again once it is back.
 */
final class TombstonePurgeRule {

    private TombstonePurgeRule() {}

    static boolean isSafe(Map<NodeId, TombstoneReply> answers) {
        return answers.values().stream().allMatch(answer -> answer == TombstoneReply.AGREES);
    }
}
