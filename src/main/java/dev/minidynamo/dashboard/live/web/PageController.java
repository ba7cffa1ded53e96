package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleTarget;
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

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
            ConsoleTarget target,
            @RequestParam(required = false) @Nullable String value,
            PlanPart.Query change,
            HintListPart.Query hintList,
            LivePageQuery query) {
        Stream<Key> keys =
                Stream.concat(
                        Stream.ofNullable(fragments.choose(target)),
                        fragments.chooseKeysOf(query).stream());
        if (!keys.allMatch(poller.snapshot().copies()::covers)) {
            poller.look();
        }
        return page.view(
                        target,
                        ConsoleFields.ofLink(target, value).request(poller.snapshot()),
                        query)
                .addAllObjects(plan.model(change))
                .addAllObjects(Fragment.variablesOf(List.of(hints.now(hintList))))
                .addObject("filledKey", target.encodedKey().encoded());
    }

    @GetMapping(path = "/events", params = "page=live")
    SseEmitter stream(ConsoleTarget target, HintListPart.Query hintList, LivePageQuery query) {
        return hub.connect(view(target, hintList, query));
    }

    @GetMapping(path = "/events/state", params = "page=live")
    @ResponseBody
    JsonNode poll(ConsoleTarget target, HintListPart.Query hintList, LivePageQuery query) {
        return hub.state(view(target, hintList, query));
    }

    private EventStreamHub.PageView view(
            ConsoleTarget target, HintListPart.Query hintList, LivePageQuery query) {
        return moment -> {
            List<Fragment> all = new ArrayList<>(fragments.at(moment, target, query));
            all.add(LookupPart.at(moment, target));
            hints.recent(hintList).ifPresent(all::add);
            fragments.lateAnswersAt(moment, query).ifPresent(all::add);
            return renderer.render(all);
        };
    }

    @GetMapping("/parts/figures")
    ModelAndView figures() {
        return new ModelAndView("parts/charts :: figures", "samples", hub.samples());
    }
}
