package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A run of a scenario at one moment, as the page shows it.
 *
 * @param state running, passed, failed or aborted
 * @param waiting whether it pauses before its next step
 * @param steps all steps, also those that have not begun, but no healing that has nothing to do
 * @param verdict empty while it runs
 * @param keys the keys that the table shows beside it
 * @param exchanges the latest requests, oldest first
 */
public record ScenarioStory(
        String state,
        boolean waiting,
        List<Line> steps,
        String verdict,
        long startedMillis,
        long tookMillis,
        List<Key> keys,
        List<ScenarioExchange> exchanges) {

    /**
     * One step.
     *
     * @param state that of a run, or else pending or skipped
     * @param watch empty unless the table shows the effect of this step now
     * @param progress such as "12 of 30"; empty unless the step is running
     */
    public record Line(
            String title,
            String state,
            String watch,
            String progress,
            List<String> evidence,
            long tookMillis) {

        static Line notBegun(String title, boolean mayBegin) {
            return new Line(title, mayBegin ? "pending" : "skipped", "", "", List.of(), 0);
        }

        public boolean current() {
            return !watch.isEmpty();
        }

        /** Returns the last evidence, or an empty text. That of a failed step is the failure. */
        public String finding() {
            return evidence.isEmpty() || state.equals("aborted")
                    ? ""
                    : withUnitsJoined(evidence.getLast());
        }
    }

    public ScenarioStory {
        verdict = withUnitsJoined(verdict);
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

    /** Returns what screen readers say when it changes: the current step, or the verdict. */
    public String announcement() {
        Line step = currentStep();
        return step == null ? verdict : step.title + ". " + step.watch;
    }
}
