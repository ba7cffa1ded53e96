package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.Recording.Difference;

import java.util.ArrayList;
import java.util.List;

/**
 * The run without any change of the visitor, not even of a slider. It makes the table of each step,
 * and moves through its own events as the steps of the visitor's run follow each other.
 */
final class OriginalRun {

    private final LessonScript original;

    /** The rows for the sliders that the visitor has moved. */
    private final List<Difference> sliders;

    /** The event that corresponds to the end of the visitor's previous step. */
    private int event;

    OriginalRun(LessonScript original, List<Difference> sliders) {
        this.original = original;
        this.sliders = sliders;
    }

    boolean hasOtherSliders() {
        return !sliders.isEmpty();
    }

    /**
     * Returns the part of this run that corresponds to a step of the script. With other sliders, a
     * script can leave out or add a race, so a step is found by its race and its place in that
     * race. A step that this run lacks gets no events.
     */
    StepComparison.Span nextScripted(List<PlayedStep> scripted, int index) {
        String race = scripted.get(index).step().race();
        int place = stepsOf(race, scripted.subList(0, index)).size();
        List<Recording.Step> own = stepsOf(race, original.scriptedSteps());
        if (place >= own.size()) {
            return nothing();
        }
        if (place == 0 && !race.isEmpty()) {
            event = own.getFirst().from();
        }
        return upTo(own.get(place).to());
    }

    private static List<Recording.Step> stepsOf(String race, List<PlayedStep> steps) {
        return steps.stream()
                .map(PlayedStep::step)
                .filter(step -> step.race().equals(race))
                .toList();
    }

    /** Returns an empty span. It stands for a step that the original run does not have. */
    StepComparison.Span nothing() {
        return upTo(event);
    }

    StepComparison.Span rest() {
        return upTo(original.recorder.lastEvent());
    }

    private StepComparison.Span upTo(int end) {
        StepComparison.Span span = new StepComparison.Span(original.facts, event, end);
        event = end;
        return span;
    }

    /**
     * Returns the table of a step. A slider changes how long requests take, so it then has every
     * answer with its time.
     */
    List<Difference> table(
            StepComparison.Span usual, StepComparison comparison, boolean withEqualAnswers) {
        List<Difference> rows = new ArrayList<>(sliders);
        rows.addAll(
                new StepComparison(usual, comparison.changed(), comparison.key())
                        .rows(withEqualAnswers || !sliders.isEmpty()));
        return rows;
    }
}
