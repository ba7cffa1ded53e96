package dev.minidynamo.dashboard.scenario;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

import java.util.List;
import java.util.function.Function;

/**
 * A guided experiment on the running cluster.
 *
 * @param promises the numbers of the promises that it shows, such as P7; {@code docs/promises.md}
 *     explains them
 * @param seconds roughly how long a run takes with the page's pauses of five seconds
 * @param lesson the name of the lesson that explains it
 * @param script creates the script of one run
 */
@JsonIgnoreProperties({"script", "seconds", "lesson"})
record Scenario(
        String name,
        String title,
        String proves,
        List<String> promises,
        int seconds,
        String lesson,
        Function<ScenarioOperations, Script> script) {

    /** The steps of one run, and what they have measured. The cluster is healed afterwards. */
    interface Script {

        /** Returns all steps before the first one runs, so that the page can list them. */
        List<ScenarioStep> steps();

        /** Says what was measured. It is called after the last step has passed. */
        String result();

        /** Stops what the steps have started. It is also called after a failure or an abort. */
        default void stop() {}
    }
}
