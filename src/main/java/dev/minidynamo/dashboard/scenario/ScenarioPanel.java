package dev.minidynamo.dashboard.scenario;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What a page shows of the scenarios: either a run, or the list of all scenarios with the
 * description of the selected one.
 *
 * @param story null if the page shows the list
 * @param waitsForUser whether the run of {@code story} waits for the user before each step
 */
public record ScenarioPanel(
        List<Item> all, Item shown, @Nullable ScenarioStory story, boolean waitsForUser) {

    /** A scenario; {@code state} is that of its last run, or empty if it has not run. */
    public record Item(
            String name,
            String title,
            String proves,
            List<String> promises,
            int seconds,
            String lesson,
            String state) {

        static Item of(ScenarioService.Entry entry) {
            Scenario scenario = entry.scenario();
            ScenarioRun last = entry.last();
            return new Item(
                    scenario.name(),
                    scenario.title(),
                    scenario.proves(),
                    scenario.promises(),
                    scenario.seconds(),
                    scenario.lesson(),
                    last == null ? "" : last.state());
        }
    }
}
