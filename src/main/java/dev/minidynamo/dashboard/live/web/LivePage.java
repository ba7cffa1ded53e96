package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.KeyVersions;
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
    private final ClusterPoller poller;

    LivePage(EventStreamHub hub, LiveFragments fragments, ClusterPoller poller) {
        this.hub = hub;
        this.fragments = fragments;
        this.poller = poller;
    }

    /**
     * Returns the page. First polls the nodes if they have not reported the page's key yet.
     *
     * @param form what the console shows
     */
    ModelAndView view(ConsoleTarget target, ConsoleForm form, LivePageQuery query) {
        Key chosen = fragments.choose(target);
        if (chosen != null && KeyVersions.of(hub.moment().snapshot(), chosen).hasUnknown()) {
            poller.look();
        }
        Moment moment = hub.moment();
        return new ModelAndView("index", Fragment.variablesOf(fragments.at(moment, target, query)))
                .addAllObjects(Fragment.variablesOf(List.of(LookupPart.at(moment, target))))
                .addObject("moment", moment)
                .addObject("config", moment.snapshot().config())
                .addObject("form", form)
                .addObject("choices", ConsoleChoices.of(moment.snapshot(), form.node()))
                .addObject("chosen", chosen == null ? null : EncodedKey.of(chosen))
                .addObject("samples", hub.samples())
                .addObject("timeline", moment.events())
                .addObject("categories", EventTimeline.CATEGORIES)
                .addObject("view", query.scenario() == null ? "live" : "scenarios");
    }
}
