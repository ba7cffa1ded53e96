package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.exercises.VisitorRule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lets a visitor's function decide instead of the store's rule, {@code OwnTombstonePurgeRule}. */
final class TombstonePurgeRule {

    private TombstonePurgeRule() {}

    static boolean isSafe(Map<NodeId, TombstoneReply> answers) {
        if (VisitorRule.replaces(RuleExercise.FORGET)) {
            List<VisitorRule.Opinion> facts = new ArrayList<>();
            answers.forEach((node, answer) -> facts.add(facts(node, answer)));
            return VisitorRule.mayForget(facts);
        }
        return OwnTombstonePurgeRule.isSafe(answers);
    }

    private static VisitorRule.Opinion facts(NodeId node, TombstoneReply answer) {
        return new VisitorRule.Opinion(
                node.value(), answer != TombstoneReply.SILENT, answer == TombstoneReply.AGREES);
    }
}
