package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A scripted run of a simulated cluster that teaches one idea of the paper.
 *
 * @param live the URL at which the dashboard shows the same idea with real nodes
 * @param knobs the settings that users can change, out of n, r, w and vnodes
 */
public record Lesson(
        String name,
        String title,
        String about,
        String section,
        String live,
        List<String> knobs,
        LessonSetup setup,
        Consumer<LessonScript> script,
        @Nullable Trial trial) {

    /**
     * A suggestion to repeat the lesson while one {@link OptionalStoreFeature} of all nodes, such
     * as read repair, is disabled.
     *
     * @param question what the page asks beside the button that starts the repetition
     * @param conclusion the text of the repetition's last step
     * @param acts additional {@link VisitorAction}s, as in URLs; usually empty
     */
    public record Trial(
            OptionalStoreFeature part, String question, String conclusion, String acts) {

        LessonRunOverrides overrides() {
            return new LessonRunOverrides(VisitorAction.all(List.of(acts)), Set.of(part));
        }
    }

    public static Lesson of(
            String name, String section, LessonSetup setup, Consumer<LessonScript> script) {
        return new Lesson(name, "", "", section, "/", List.of(), setup, script, null);
    }

    Lesson about(String newTitle, String sentence) {
        return new Lesson(name, newTitle, sentence, section, live, knobs, setup, script, trial);
    }

    Lesson live(String address) {
        return new Lesson(name, title, about, section, address, knobs, setup, script, trial);
    }

    Lesson knobs(String... names) {
        List<String> some = List.of(names);
        return new Lesson(name, title, about, section, live, some, setup, script, trial);
    }

    /** Adds a {@link Trial}, which repeats the lesson while {@code part} is disabled. */
    Lesson without(OptionalStoreFeature part, String question, String conclusion, String... acts) {
        Trial last = new Trial(part, question, conclusion, String.join(",", acts));
        return new Lesson(name, title, about, section, live, knobs, setup, script, last);
    }
}
