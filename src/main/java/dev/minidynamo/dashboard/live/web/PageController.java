package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import tools.jackson.databind.JsonNode;

/** Serves the page Live, and its fragments. */
@Controller
class PageController {

    private final ClusterPoller poller;
    private final EventStreamHub hub;
    private final FragmentRenderer renderer;
    private final LiveFragments fragments;
    private final LivePage page;
    private final PlanPart plan;
    private final HintListPart hints;

    PageController(
            ClusterPoller poller,
            EventStreamHub hub,
            FragmentRenderer renderer,
            LiveFragments fragments,
            LivePage page,
            PlanPart plan,
            HintListPart hints) {
        this.poller = poller;
        this.hub = hub;
        this.renderer = renderer;
        this.fragments = fragments;
        this.page = page;
        this.plan = plan;
        this.hints = hints;
    }

    /** The parameters {@code key} and {@code value} of the URL are entered into the console. */
    @GetMapping("/")
    ModelAndView index(
            ConsoleFields fields,
            PlanPart.Query change,
            HintListPart.Query hintList,
            @RequestParam(required = false) @Nullable String scenario) {
        Key chosen = fragments.choose(fields);
        if (chosen != null && !poller.snapshot().copies().covers(chosen)) {
            poller.look();
        }
        return page.view(fields, fields.keyAndValue().request(poller.snapshot()), scenario)
                .addAllObjects(plan.model(change))
                .addAllObjects(hints.model(hintList))
                .addObject("filledKey", fields.encodedKey().encoded());
    }

    @GetMapping(path = "/events", params = "page=live")
    SseEmitter stream(ConsoleFields fields) {
        return hub.connect(view(fields));
    }

    @GetMapping(path = "/events/state", params = "page=live")
    @ResponseBody
    JsonNode poll(ConsoleFields fields) {
        return hub.state(view(fields));
    }

    private EventStreamHub.PageView view(ConsoleFields fields) {
        return moment -> renderer.render(fragments.at(moment, fields));
    }

    @GetMapping("/parts/live")
    ModelAndView table(ConsoleFields fields) {
        return new ModelAndView(
                "parts/live", Fragment.variablesOf(fragments.at(hub.moment(), fields)));
    }

    @GetMapping("/parts/ring")
    ModelAndView ring(ConsoleFields fields) {
        return new ModelAndView(
                "parts/ring :: ring", Fragment.variablesOf(fragments.at(hub.moment(), fields)));
    }

    @GetMapping("/parts/figures")
    ModelAndView figures() {
        return new ModelAndView("parts/charts :: figures", "samples", hub.samples());
    }
}
