package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.model.Key;

import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;

import java.util.List;

/**
 * Builds the model of the whole page Live. Browsers get the whole page when they load it, and after
 * they have sent a form without JavaScript.
 */
@Component
class LivePage {

    private final EventStreamHub hub;
    private final LiveFragments fragments;
    private final LookupPart lookup;

    LivePage(EventStreamHub hub, LiveFragments fragments, LookupPart lookup) {
        this.hub = hub;
        this.fragments = fragments;
        this.lookup = lookup;
    }

    /** {@code form} is what the console shows. */
    ModelAndView view(ConsoleTarget target, ConsoleForm form, LivePageQuery query) {
        Moment moment = hub.moment();
        Key chosen = fragments.choose(target);
        return new ModelAndView("index", Fragment.variablesOf(fragments.at(moment, target, query)))
                .addAllObjects(Fragment.variablesOf(List.of(lookup.now(moment, target))))
                .addObject("moment", moment)
                .addObject("config", moment.snapshot().config())
                .addObject("form", form)
                .addObject(
                        "choices", ConsoleChoices.of(moment.snapshot(), form.node(), form.mode()))
                .addObject("chosen", chosen == null ? null : EncodedKey.of(chosen))
                .addObject("samples", hub.samples())
                .addObject("timeline", moment.events())
                .addObject("categories", EventTimeline.CATEGORIES)
                .addObject("view", query.scenario() == null ? "live" : "scenarios");
    }
}
