package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.recording.Finding;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.Part;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import dev.minidynamo.teaching.lessons.Act;
import dev.minidynamo.teaching.lessons.Change;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.Stage;
import dev.minidynamo.teaching.lessons.Story;

/**
 * A task for visitors: to bring a simulated cluster into a certain state with a few {@link Act}s.
 *
 * @param acts the maximum number of acts
 * @param moral the explanation with references to the paper, shown once the goal is reached
 * @param lesson the name of the lesson on the same subject
 */
public record Puzzle(
        String name,
        String title,
        String goal,
        int acts,
        String moral,
        String lesson,
        Scene scene,
        Function<Evidence, Finding> judge) {

    /**
     * The state of the cluster when the visitor takes over.
     *
     * @param without the parts of the nodes that are disabled, such as hints
     * @param before the script that runs before the visitor takes over
     */
    record Scene(Stage stage, Set<Part> without, Consumer<Story> before) {}

    /** Records a run with the acts of a visitor, and checks whether they reach the goal. */
    public Recording play(List<Act> deeds) {
        if (deeds.size() > acts) {
            throw new IllegalArgumentException(
                    "This puzzle allows " + acts + " acts. Take one back first.");
        }
        Lesson life = Lesson.of(name, "", scene.stage, scene.before);
        Recording played = Story.tellOpen(life, new Change(deeds, scene.without), goal);
        return played.with(judge.apply(new Evidence(played)));
    }
}
