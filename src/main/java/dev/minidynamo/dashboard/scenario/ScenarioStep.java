package dev.minidynamo.dashboard.scenario;

/**
 * One step of a scenario. The page shows the last evidence of the step below its title, so an
 * action should end with its most important finding.
 *
 * @param title says what the step does
 * @param watch says what the step changes on the page
 */
record ScenarioStep(String title, String watch, Action action) {

    /** Carries out a step. It throws {@link ScenarioFailedException} if a check fails. */
    interface Action {
        void run() throws InterruptedException;
    }
}
