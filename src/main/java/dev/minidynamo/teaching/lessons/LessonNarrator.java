package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.lessons.PlayedStep.Kind;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.Recording.Difference;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides what each step of a run shows. A step keeps the text of its script if all facts behind
 * that text hold. Otherwise it only refers to its table of differences, or is skipped if nothing
 * happens in it.
 */
final class LessonNarrator {

    private final LessonScript run;

    /** The run with only the visitor's sliders, for which the script has written its texts. */
    private final LessonScript baseline;

    private final OriginalRun original;

    private final List<PlayedStep> told = new ArrayList<>();

    /** The event of the baseline that corresponds to the end of the previous step. */
    private int baselineEvent;

    /** The states in which the runs have differed at the end of the previous step. */
    private List<Difference> knownDifferences = List.of();

    LessonNarrator(LessonScript run, LessonScript baseline, OriginalRun original) {
        this.original = original;
        this.run = run;
        this.baseline = baseline;
    }

    List<PlayedStep> narrate() {
        int scripted = 0;
        for (PlayedStep played : run.steps()) {
            Recording.Step step = played.step();
            // A step without a script keeps the picture of its predecessor.
            Recording.Step picture = run.scriptedSteps().get(Math.max(0, scripted - 1)).step();
            switch (played.kind()) {
                case VISITOR -> tellVisitor(step, picture);
                case AFTERMATH -> tellAftermath(step, picture);
                default -> {
                    tellScripted(
                            played,
                            baseline.steps().get(scripted).step(),
                            original.nextScripted(run.scriptedSteps(), scripted));
                    scripted++;
                }
            }
        }
        return told;
    }

    private void tellScripted(
            PlayedStep played, Recording.Step usual, StepComparison.Span inOriginal) {
        Recording.Step step = played.step();
        // A question describes the picture before the step, so it needs an unchanged picture.
        boolean asks = knownDifferences.isEmpty() && holds(played.premises());
        List<Difference> known = knownDifferences;
        StepComparison comparison = compare(step, usual.to(), 0);
        if (holds(played.claims())) {
            Recording.Step kept =
                    new Recording.Step(
                            step.text(),
                            from(),
                            step.to(),
                            step.marks(),
                            step.trees(),
                            asks ? step.question() : "",
                            asks ? step.choices() : List.of(),
                            asks ? step.solution() : "",
                            step.race(),
                            "",
                            original.table(inOriginal, comparison, /* withEqualAnswers= */ false),
                            step.key());
            List<Claim> premises = asks ? played.premises() : List.of();
            told.add(new PlayedStep(played.kind(), kept, played.claims(), premises));
        } else if (comparison.hasActivity() || !known.containsAll(knownDifferences)) {
            String text =
                    comparison.rows(true).isEmpty() && !original.hasOtherSliders()
                            ? "This step ends as it does without your change, but the way there is"
                                    + " different."
                            : "With your change, the usual text of this step no longer applies.";
            add(Kind.REPLACED, text, comparison, inOriginal, step, usual.text());
        }
    }

    private void tellVisitor(Recording.Step step, Recording.Step picture) {
        int key = 0;
        for (Fact fact : run.facts.happenings(step.from(), step.to())) {
            if (fact instanceof Fact.Answer answer) {
                key = answer.key();
            } else if (fact instanceof Fact.Action action && action.verb() == Fact.Verb.SHOW_KEY) {
                key = action.subject();
            }
        }
        StepComparison comparison = compare(step, baselineEvent, key);
        if (comparison.hasActivity() && !comparison.rows(true).isEmpty()) {
            add(
                    Kind.VISITOR,
                    "This step shows your change.",
                    comparison,
                    original.nothing(),
                    picture,
                    "");
        }
    }

    private void tellAftermath(Recording.Step step, Recording.Step picture) {
        StepComparison comparison = compare(step, baseline.recorder.lastEvent(), 0);
        StepComparison.Span inOriginal = original.rest();
        boolean last = step.to() == run.recorder.lastEvent();
        if (last || comparison.hasActivity()) {
            String text =
                    last && knownDifferences.isEmpty() && !original.hasOtherSliders()
                            ? "The nodes continue on their own, and end as they do without your"
                                    + " change."
                            : "The nodes continue on their own.";
            add(Kind.AFTERMATH, text, comparison, inOriginal, picture, "");
        }
    }

    /** Compares a step with the next events of the baseline, and moves on to the end of both. */
    private StepComparison compare(Recording.Step step, int baselineEnd, int key) {
        StepComparison comparison =
                new StepComparison(
                        new StepComparison.Span(baseline.facts, baselineEvent, baselineEnd),
                        new StepComparison.Span(run.facts, step.from(), step.to()),
                        key);
        baselineEvent = baselineEnd;
        knownDifferences = comparison.states(0);
        return comparison;
    }

    private void add(
            Kind kind,
            String text,
            StepComparison comparison,
            StepComparison.Span inOriginal,
            Recording.Step picture,
            String usually) {
        Recording.Step step =
                new Recording.Step(
                        text,
                        from(),
                        comparison.changed().to(),
                        picture.marks(),
                        false,
                        "",
                        List.of(),
                        "",
                        picture.race(),
                        usually,
                        original.table(inOriginal, comparison, /* withEqualAnswers= */ true),
                        comparison.key());
        told.add(new PlayedStep(kind, step, List.of(), List.of()));
    }

    /** Returns the event at which the next step begins. It includes any steps that were skipped. */
    private int from() {
        return told.isEmpty() ? 0 : told.getLast().step().to();
    }

    private boolean holds(List<Claim> claims) {
        return claims.stream()
                .allMatch(claim -> run.facts.holds(claim.fact(), claim.from(), claim.to()));
    }
}
