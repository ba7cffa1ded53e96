package dev.minidynamo.dashboard.scenario;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

import java.util.List;

/**
 * A guided experiment on the running cluster. {@code promises} has the numbers of the promises that
 * it shows, such as P7; {@code docs/promises.md} explains them.
 */
@JsonIgnoreProperties("script")
record Scenario(String name, String title, String proves, List<String> promises, Script script) {

    /** The steps of a scenario. The cluster is healed afterwards, even if a step fails. */
    interface Script {

        void run(ScenarioOperations cluster) throws InterruptedException;
    }
}
