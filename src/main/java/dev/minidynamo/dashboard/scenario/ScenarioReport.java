package dev.minidynamo.dashboard.scenario;

/** The last run of a scenario, or its description if it has not run yet. */
public sealed interface ScenarioReport permits ScenarioRun, ScenarioService.Entry {

    default String scenarioName() {
        return switch (this) {
            case ScenarioRun run -> run.scenario();
            case ScenarioService.Entry entry -> entry.scenario().name();
        };
    }
}
