package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.Recording;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The recording of a lesson, and the facts behind each of its steps. */
public final class LessonRun {

    private final Recording recording;
    private final List<PlayedStep> steps;

    private LessonRun(LessonScript script, List<PlayedStep> steps) {
        this.steps = steps;
        recording = script.recorder.recording(steps.stream().map(PlayedStep::step).toList());
    }

    /**
     * Runs a lesson. If a visitor has changed it, the unchanged lesson is run too, so that the
     * steps can show what differs.
     *
     * @param settings the values of the sliders; those that the lesson does not have are ignored
     * @param wantsTrial whether to run the lesson's {@link Lesson.Trial}, which has no sliders.
     *     This is ignored unless {@code overrides} disables the trial's part
     */
    public static LessonRun of(
            Lesson lesson,
            Map<String, Integer> settings,
            LessonRunOverrides overrides,
            boolean wantsTrial) {
        LessonSetup setup = lesson.setup();
        Consumer<LessonScript> script = lesson.script();
        LessonRunOverrides usual = LessonRunOverrides.NOTHING;
        Lesson.Trial trial = lesson.trial();
        if (wantsTrial && trial != null && overrides.without().contains(trial.part())) {
            script = trial.script();
            usual = trial.overrides();
        } else {
            setup = setup.with(lesson.slidersIn(settings));
        }
        setup = setup.withSpares(overrides.newcomers());
        if (lesson.equals(LessonCatalog.OWN)) {
            LessonScript own = LessonScript.playOwn(setup, overrides);
            return new LessonRun(own, own.steps());
        }
        LessonScript baseline = LessonScript.play(script, setup, usual, overrides.actions(), null);
        LessonScript run =
                overrides.equals(usual)
                        ? baseline
                        : LessonScript.play(
                                script, setup, overrides, overrides.actions(), baseline);
        LessonSetup originalSetup = lesson.setup().withSpares(overrides.newcomers());
        LessonScript original = baseline;
        if (!setup.equals(originalSetup)) {
            original = LessonScript.play(script, originalSetup, usual, overrides.actions(), null);
            if (!overrides.equals(usual)) {
                original.runToEnd();
            }
        }
        OriginalRun compared = new OriginalRun(original, originalSetup.differencesTo(setup));
        return new LessonRun(run, new LessonNarrator(run, baseline, compared).narrate());
    }

    public Recording recording() {
        return recording;
    }

    List<PlayedStep> steps() {
        return steps;
    }
}
