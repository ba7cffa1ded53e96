package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.ScenarioRunReport.State;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Phase;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Role;
import dev.minidynamo.dashboard.scenario.ScenarioRun.Step;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A run of a scenario at one moment, as the page shows it.
 *
 * @param state running, passed, failed or aborted
 * @param waiting whether it pauses before its next step
 * @param steps all steps, including those that have not begun; a healing step is left out if there
 *     was nothing to heal
 * @param verdict empty while it runs, unless the script has failed or was stopped
 * @param scriptEndMillis the time at which the clean-up began; 0 before that
 * @param keys the keys that the table shows beside it
 * @param exchanges the latest requests, oldest first
 */
public record ScenarioStory(
        String state,
        boolean waiting,
        List<Line> steps,
        String verdict,
        long startedMillis,
        long scriptEndMillis,
        List<Key> keys,
        List<ScenarioExchange> exchanges,
        ScenarioDisplay display,
        @Nullable QuorumTable table) {

    /**
     * One step.
     *
     * @param state running, passed, failed, aborted, pending or skipped
     * @param watch says what to watch on the page; empty unless this is the current step
     * @param progress such as "12 of 30"; empty unless the step is running
     */
    public record Line(
            String title,
            String state,
            String watch,
            String progress,
            List<String> evidence,
            long tookMillis) {

        static Line of(Step step, boolean current) {
            // The page usually hides the first healing step, so it drops the word "again" from the
            // title of the last healing step.
            boolean again = step.title().equals(ScenarioRunner.LAST_HEALING_TITLE);
            return new Line(
                    again ? ScenarioRunner.HEALING_TITLE : step.title(),
                    step.state().word(),
                    current ? step.watch() : "",
                    step.progress(),
                    step.evidence(),
                    step.tookMillis());
        }

        static Line notBegun(String title, boolean mayBegin) {
            return new Line(title, mayBegin ? "pending" : "skipped", "", "", List.of(), 0);
        }

        public boolean current() {
            return !watch.isEmpty();
        }

        /**
         * Returns the step's last evidence, or an empty text. For a failed step, this is the reason
         * for the failure.
         */
        public String finding() {
            return evidence.isEmpty() || state.equals("aborted")
                    ? ""
                    : withUnitsJoined(evidence.getLast());
        }
    }

    public ScenarioStory {
        verdict = withUnitsJoined(verdict);
    }

    static ScenarioStory of(ScenarioRun run) {
        boolean inScript = run.phase().isInScript();
        List<Line> lines = new ArrayList<>();
        List<Line> cleanUp = new ArrayList<>();
        for (Step step : run.steps()) {
            if (step.shown() || step.state() == State.FAILED) {
                boolean cleans = step.role() == Role.CLEAN_UP;
                boolean current =
                        step.equals(run.steps().getLast()) && (cleans ? run.running() : inScript);
                (cleans ? cleanUp : lines).add(Line.of(step, current));
            }
        }
        run.notBegun().forEach(title -> lines.add(Line.notBegun(title, inScript)));
        lines.addAll(cleanUp);
        String verdict = run.phase() == Phase.HEALING ? "" : run.ending();
        return new ScenarioStory(
                run.state(),
                run.waiting(),
                lines,
                verdict,
                run.startedMillis(),
                run.steps().stream()
                        .filter(step -> step.role() == Role.CLEAN_UP)
                        .mapToLong(Step::startedMillis)
                        .findFirst()
                        .orElse(0),
                run.keys(),
                run.exchanges(),
                run.display(),
                run.table());
    }

    /** Keeps a line from breaking between a number and its unit. */
    private static String withUnitsJoined(String text) {
        return text.replaceAll("(?<=\\d) (?=(ms|s|min|%)(\\W|$))", "\u00a0");
    }

    public boolean running() {
        return state.equals("running");
    }

    /** Returns the step whose effect the page shows; null before the first and after the last. */
    public @Nullable Line currentStep() {
        return steps.stream().filter(Line::current).findFirst().orElse(null);
    }

    /** Returns the label of the button that ends a pause. */
    public String nextLabel() {
        return steps.isEmpty() || steps.getLast().state.equals("pending") ? "Next step" : "Finish";
    }

    /** Returns the one key that the big screen shows; null if there is none yet. */
    public @Nullable Key followedKey() {
        if (!exchanges.isEmpty()) {
            return exchanges.getLast().key();
        }
        return keys.isEmpty() ? null : keys.getFirst();
    }

    /**
     * Returns the text that screen readers announce whenever it changes: the current step, or the
     * verdict.
     */
    public String announcement() {
        Line step = currentStep();
        return step == null || !verdict.isEmpty() ? verdict : step.title + ". " + step.watch;
    }
}
