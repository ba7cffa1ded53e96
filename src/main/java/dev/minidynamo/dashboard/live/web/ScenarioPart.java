package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.scenario.ScenarioService;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.servlet.ModelAndView;

/** The list of scenarios, with the report of one. */
@Controller
class ScenarioPart {

    private final ScenarioService scenarios;

    ScenarioPart(ScenarioService scenarios) {
        this.scenarios = scenarios;
    }

    @GetMapping("/parts/scenario/{name}")
    ModelAndView show(@PathVariable String name) {
        return new ModelAndView("parts/scenarios :: scenarios", model(name));
    }

    ModelMap model(@Nullable String name) {
        return new ModelMap("scenarios", scenarios.all())
                .addAttribute("shown", scenarios.shown(name));
    }
}
