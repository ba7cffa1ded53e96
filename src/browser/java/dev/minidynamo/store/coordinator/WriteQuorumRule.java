package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

import java.util.List;
import java.util.function.Predicate;

/**
 * Lets a visitor's function count the stored copies of a write. The coordinator also calls this
 * rule to count the copies that may still be stored. That count always comes from the store's own
 * rule, {@code OwnWriteQuorumRule}.
 */
final class WriteQuorumRule {

    private WriteQuorumRule() {}

    static int filled(List<RoundParticipant> participants, Predicate<RoundParticipant> hasCopy) {
        boolean forecast =
                participants.stream().anyMatch(node -> node.isOpen() && hasCopy.test(node));
        if (VisitorRule.replaces(RuleExercise.COPIES) && !forecast) {
            return VisitorRule.copies(
                    participants.stream().map(node -> facts(node, hasCopy.test(node))).toList());
        }
        return OwnWriteQuorumRule.filled(participants, hasCopy);
    }

    private static VisitorRule.Copy facts(RoundParticipant node, boolean stored) {
        String standsInFor = node.isOwner() ? null : node.owner.value();
        boolean up = node.answer != ReplicaAnswer.Kind.DOWN;
        return new VisitorRule.Copy(node.id.value(), stored, up, standsInFor);
    }
}
