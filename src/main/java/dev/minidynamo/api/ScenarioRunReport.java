package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * {@code /control/scenarios/NAME}: a run of a scenario at one moment.
 *
 * @param steps the steps that have begun
 * @param table null unless the scenario compares quorums
 * @param state the {@link State#word} of the run's state
 * @param waiting whether the run pauses before its next step
 * @param verdict null until the run has ended
 */
public record ScenarioRunReport(
        String scenario,
        String title,
        String proves,
        List<String> promises,
        long startedMillis,
        long tookMillis,
        List<Step> steps,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable QuorumTable table,
        String state,
        boolean waiting,
        @Nullable String verdict) {

    /** The states of a run and of a step. */
    public enum State {
        RUNNING,
        PASSED,
        FAILED,
        ABORTED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A step that has begun, with the facts that it has seen. */
    public record Step(
            String title,
            long startedMillis,
            long tookMillis,
            State state,
            List<String> evidence) {}

    public boolean hasState(State wanted) {
        return wanted.word().equals(state);
    }
}
