package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.scenario.ScenarioPanel;
import dev.minidynamo.dashboard.scenario.ScenarioService;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.servlet.ModelAndView;

/** The list of scenarios, or the run of one. */
@Controller
class ScenarioPart {

    /** {@code panel} is null if the page shows no scenario. */
    record Scenarios(@Nullable ScenarioPanel panel) {}

    private final ScenarioService scenarios;

    ScenarioPart(ScenarioService scenarios) {
        this.scenarios = scenarios;
    }

    @GetMapping("/parts/scenario/{name}")
    ModelAndView show(@PathVariable String name) {
        return of(scenarios.panelOf(name)).view();
    }

    static Fragment of(@Nullable ScenarioPanel panel) {
        return new Fragment("parts/scenarios", "scenarios", new Scenarios(panel));
    }
}
