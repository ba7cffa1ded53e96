package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.scenario.ScenarioExchange;
import dev.minidynamo.dashboard.scenario.ScenarioPanel;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.dashboard.scenario.ScenarioStory;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.servlet.ModelAndView;

import java.util.List;

/** The list of scenarios, or the run of one. */
@Controller
class ScenarioPart {

    /** {@code panel} is null if the page shows no scenario. */
    record Scenarios(@Nullable ScenarioPanel panel) {}

    record Exchanges(List<ScenarioExchange> exchanges) {}

    record Leftover(String leftoverNode) {}

    private final ScenarioService scenarios;

    ScenarioPart(ScenarioService scenarios) {
        this.scenarios = scenarios;
    }

    @GetMapping("/parts/scenario/{name}")
    ModelAndView show(@PathVariable String name) {
        return of(scenarios.panelOf(name)).view();
    }

    static Fragment exchanges(@Nullable ScenarioStory story) {
        return new Fragment(
                "parts/scenarios",
                "exchanges",
                new Exchanges(story == null ? List.of() : story.exchanges()));
    }

    static Fragment leftover(String node) {
        return new Fragment("parts/scenarios", "leftover", new Leftover(node));
    }

    static Fragment of(@Nullable ScenarioPanel panel) {
        return new Fragment("parts/scenarios", "scenarios", new Scenarios(panel));
    }
}
