package dev.minidynamo.dashboard.scenario;

/**
 * One step of a scenario. A step reports its findings as evidence. The page shows the last one
 * below the title, so an action should report its most important finding last.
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
