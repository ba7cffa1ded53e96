package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.model.NodeId;

import java.util.Map;

/**
 * Decides whether a tombstone that is older than the grace may be forgotten (P7): only if every
 * node of the ring agrees.
 *
 * <p>Example: n1 and n2 hold the delete, and n3, which is down, still holds the value. If n1 and n2
 * forgot the delete, they would take the value from n3 again once it is back.
 */
final class Forgetting {

    /** What a node says about a tombstone. */
    enum Answer {
        /** The node has no older value of the key. If it owns the key, it also holds the delete. */
        AGREES,
        OBJECTS,
        /**
         * The node gave no valid answer, because it is down or has not yet synchronised its data.
         */
        SILENT
    }

    private Forgetting() {}

    static boolean isSafe(Map<NodeId, Answer> answers) {
        return answers.values().stream().allMatch(answer -> answer == Answer.AGREES);
    }
}
