package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.store.model.Key;

import java.util.List;

/**
 * A run of a scenario at one moment, as the page shows it.
 *
 * @param state running, passed, failed or aborted
 * @param waiting whether it pauses before its next step
 * @param steps all steps, also those that have not begun
 * @param verdict empty while it runs
 * @param keys the keys that the table shows beside it
 */
public record ScenarioStory(
        String state,
        boolean waiting,
        List<Line> steps,
        String verdict,
        long startedMillis,
        long tookMillis,
        List<Key> keys) {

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

        /** Returns the last evidence, or an empty text. */
        public String finding() {
            return evidence.isEmpty() ? "" : withUnitsJoined(evidence.getLast());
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

    /** Returns what screen readers say when it changes: the current step, or the verdict. */
    public String announcement() {
        return steps.stream()
                .filter(Line::current)
                .map(step -> step.title + ". " + step.watch)
                .findFirst()
                .orElse(verdict);
    }
}
