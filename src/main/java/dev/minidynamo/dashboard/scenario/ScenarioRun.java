package dev.minidynamo.dashboard.scenario;

import com.fasterxml.jackson.annotation.JsonValue;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.ScenarioRunReport;
import dev.minidynamo.api.ScenarioRunReport.State;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * A run of a scenario at one moment. {@link ScenarioRunner} creates it, and {@link ScenarioStory}
 * turns it into what the pages show.
 *
 * @param steps the steps that have begun
 * @param table null unless the scenario compares quorums
 * @param notBegun the titles of the script's other steps
 * @param ending the verdict as far as it is known; empty until the script has ended
 * @param keys the keys that the table shows beside the run
 * @param exchanges the latest requests, oldest first
 */
public record ScenarioRun(
        String scenario,
        String title,
        String proves,
        List<String> promises,
        long startedMillis,
        long tookMillis,
        List<Step> steps,
        @Nullable QuorumTable table,
        Phase phase,
        List<String> notBegun,
        String ending,
        List<Key> keys,
        List<ScenarioExchange> exchanges,
        ScenarioDisplay display)
        implements ScenarioReport {

    public enum Phase {
        /** A step of the script is running. */
        STEPPING(State.RUNNING),
        /** The run pauses before its next step. */
        WAITING(State.RUNNING),
        /** The script has passed, and the run heals the cluster. */
        HEALING(State.RUNNING),
        /** The script has failed or was stopped, and the run cleans up after it. */
        STOPPING(State.RUNNING),
        PASSED(State.PASSED),
        FAILED(State.FAILED),
        ABORTED(State.ABORTED);

        private final State state;

        Phase(State state) {
            this.state = state;
        }

        boolean isInScript() {
            return this == STEPPING || this == WAITING;
        }
    }

    /** The purpose of a step within a run. */
    public enum Role {
        /** The healing before the script. */
        PREPARATION,
        SCRIPT,
        CLEAN_UP
    }

    /**
     * A step that has begun.
     *
     * @param shown false for a healing that has nothing to do
     * @param progress such as "12 of 30", or an empty text
     */
    public record Step(
            String title,
            long startedMillis,
            long tookMillis,
            State state,
            List<String> evidence,
            Role role,
            boolean shown,
            String watch,
            String progress) {

        static Step begun(ScenarioStep planned, Role role, boolean shown, long nowMillis) {
            return new Step(
                    planned.title(),
                    nowMillis,
                    0,
                    State.RUNNING,
                    List.of(),
                    role,
                    shown,
                    planned.watch(),
                    "");
        }

        Step withEvidence(String fact) {
            List<String> all = Stream.concat(evidence.stream(), Stream.of(fact)).toList();
            return new Step(
                    title, startedMillis, tookMillis, state, all, role, shown, watch, progress);
        }

        Step withProgress(String done) {
            return new Step(
                    title, startedMillis, tookMillis, state, evidence, role, shown, watch, done);
        }

        /**
         * Returns a copy of this step that has ended in the given state. A step that has already
         * ended is returned unchanged.
         */
        Step ended(State end, long nowMillis) {
            return state == State.RUNNING
                    ? new Step(
                            title,
                            startedMillis,
                            nowMillis - startedMillis,
                            end,
                            evidence,
                            role,
                            shown,
                            watch,
                            "")
                    : this;
        }
    }

    /** Returns running, passed, failed or aborted. */
    public String state() {
        return phase.state.word();
    }

    public boolean waiting() {
        return phase == Phase.WAITING;
    }

    /** Returns null until the run has ended, because the healing can still fail. */
    public @Nullable String verdict() {
        return running() ? null : ending;
    }

    boolean running() {
        return phase.state == State.RUNNING;
    }

    /** Returns the part of the run that programs get as JSON. */
    @JsonValue
    public ScenarioRunReport report() {
        return new ScenarioRunReport(
                scenario,
                title,
                proves,
                promises,
                startedMillis,
                tookMillis,
                steps.stream()
                        .map(step ->
                                new ScenarioRunReport.Step(
                                        step.title,
                                        step.startedMillis,
                                        step.tookMillis,
                                        step.state,
                                        step.evidence))
                        .toList(),
                table,
                state(),
                waiting(),
                verdict());
    }
}
