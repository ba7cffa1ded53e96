package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.lessons.LessonRunOverrides;
import dev.minidynamo.teaching.lessons.LessonScript;
import dev.minidynamo.teaching.lessons.LessonSetup;
import dev.minidynamo.teaching.lessons.VisitorAction;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A task for visitors: to bring a simulated cluster into a certain state with a few {@link
 * VisitorAction}s.
 *
 * @param acts the maximum number of actions that the visitor may use
 * @param hint a help that the visitor can open while the goal is not reached
 * @param moral the explanation with references to the paper, shown once the goal is reached
 * @param lesson the name of the lesson on the same subject
 */
public record Puzzle(
        String name,
        String title,
        String goal,
        int acts,
        String hint,
        String moral,
        String lesson,
        Setup scene,
        Function<RecordedRunQueries, PuzzleOrRuleVerdict> judge) {

    /**
     * The state of the cluster when the visitor takes over.
     *
     * @param without the parts of the nodes that are disabled, such as hints
     * @param before the script that runs before the visitor takes over
     */
    record Setup(
            LessonSetup cluster,
            Set<OptionalStoreFeature> without,
            Consumer<LessonScript> before) {}

    /** Records a run with the actions of a visitor, and checks whether they reach the goal. */
    public Recording play(List<VisitorAction> actions) {
        if (actions.size() > acts) {
            throw new IllegalArgumentException(
                    "This puzzle allows " + acts + " acts. Take one back first.");
        }
        Recording recording =
                LessonScript.recordOpenEnded(
                        scene.before,
                        scene.cluster,
                        new LessonRunOverrides(actions, scene.without),
                        goal);
        return recording.with(judge.apply(new RecordedRunQueries(recording)));
    }
}
