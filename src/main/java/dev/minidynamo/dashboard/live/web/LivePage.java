package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;

/**
 * Builds the model of the whole page Live. Browsers get it on a load, and after a form without
 * JavaScript.
 */
@Component
class LivePage {

    private final EventStreamHub hub;
    private final LiveFragments fragments;
    private final LookupPart lookup;
    private final ScenarioPart scenarios;

    LivePage(
            EventStreamHub hub,
            LiveFragments fragments,
            LookupPart lookup,
            ScenarioPart scenarios) {
        this.hub = hub;
        this.fragments = fragments;
        this.lookup = lookup;
        this.scenarios = scenarios;
    }

    /**
     * @param form what the console shows
     * @param scenario the one to show; null for the usual view
     */
    ModelAndView view(ConsoleFields fields, ConsoleForm form, @Nullable String scenario) {
        ModelAndView page = new ModelAndView("index", lookup.model(fields));
        Moment moment = hub.moment();
        Key chosen = fragments.choose(fields);
        return page.addAllObjects(Fragment.variablesOf(fragments.at(moment, fields)))
                .addAllObjects(scenarios.model(scenario))
                .addObject("moment", moment)
                .addObject("config", moment.snapshot().config())
                .addObject("form", form)
                .addObject(
                        "choices", ConsoleChoices.of(moment.snapshot(), form.node(), form.mode()))
                .addObject("chosen", chosen == null ? null : EncodedKey.of(chosen))
                .addObject("samples", hub.samples())
                .addObject("timeline", moment.events())
                .addObject("categories", EventTimeline.CATEGORIES)
                .addObject("view", scenario == null ? "live" : "scenarios");
    }
}
