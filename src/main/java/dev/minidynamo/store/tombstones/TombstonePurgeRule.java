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

    /** What a node says about a tombstone. */
    enum TombstoneReply {
        /**
         * The node has no older value of the key. If it owns the key, it also holds the delete,
         * unless the removal is early.
         */
        AGREES,
        OBJECTS,
        /**
         * The node gave no valid answer, because it is down or has not yet synchronised its data.
         */
        SILENT
    }

    private TombstonePurgeRule() {}

    static boolean isSafe(Map<NodeId, TombstoneReply> answers) {
        return answers.values().stream().allMatch(answer -> answer == TombstoneReply.AGREES);
    }
}
