package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.scenario.ScenarioExchange;
import dev.minidynamo.dashboard.scenario.ScenarioPanel;
import dev.minidynamo.dashboard.scenario.ScenarioStory;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The list of scenarios, or the run of one. */
final class ScenarioPart {

    /** {@code panel} is null if the page shows no scenario. */
    record Scenarios(@Nullable ScenarioPanel panel) {}

    record Exchanges(List<ScenarioExchange> exchanges) {}

    record Leftover(String leftoverNode) {}

    private ScenarioPart() {}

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
