package dev.minidynamo.dashboard.keys.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.keys.KeyListService;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.dashboard.live.HealthView;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.NodeHead;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the live updates of the page Keys. In the views of imports and jobs, only the cluster's
 * health is updated.
 */
@RestController
class KeysFragmentController {

    /**
     * How long an update waits for the nodes to count the list. If they take longer, the page gets
     * the state of the nodes without the list.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    record Health(HealthView health, String address, boolean readOnly) {}

    record ListHead(List<NodeHead> heads, String address, boolean outdated, boolean readOnly) {}

    record NewValue(KeyCopiesView.News news) {}

    record Copies(KeyCopiesView copies) {}

    private final EventStreamHub hub;
    private final FragmentRenderer renderer;
    private final KeysPageFrame frame;
    private final KeyListService lists;
    private final KeysViews views;
    private final Settings settings;

    KeysFragmentController(
            EventStreamHub hub,
            FragmentRenderer renderer,
            KeysPageFrame frame,
            KeyListService lists,
            KeysViews views,
            Settings settings) {
        this.hub = hub;
        this.renderer = renderer;
        this.frame = frame;
        this.lists = lists;
        this.views = views;
        this.settings = settings;
    }

    @GetMapping(path = "/events", params = "page=keys")
    SseEmitter stream(
            @RequestParam(defaultValue = "false") boolean list,
            @RequestParam(required = false) @Nullable String seen) {
        return hub.connect(view(list, seen));
    }

    @GetMapping(path = "/events/state", params = "page=keys")
    JsonNode poll(
            @RequestParam(defaultValue = "false") boolean list,
            @RequestParam(required = false) @Nullable String seen) {
        return hub.state(view(list, seen));
    }

    private EventStreamHub.PageView view(boolean list, @Nullable String seen) {
        return list
                ? new ListView(frame.address(), seen)
                : moment -> renderer.render(List.of(health(moment, "keys")));
    }

    private Fragment health(Moment moment, String address) {
        return new Fragment(
                "parts/keys",
                "cluster-health",
                new Health(moment.cluster().health(), address, settings.readOnly()));
    }

    /**
     * The list on one open page. A new count of the list begins only after the previous count has
     * ended.
     */
    private final class ListView implements EventStreamHub.PageView {
        private final KeysAddress address;
        private final @Nullable String seen;
        private CompletableFuture<List<Fragment>> counted =
                CompletableFuture.completedFuture(List.of());

        ListView(KeysAddress address, @Nullable String seen) {
            this.address = address;
            this.seen = seen;
        }

        @Override
        public Map<String, String> fragmentsAt(Moment moment) {
            List<Fragment> list = List.of();
            if (counted.isDone()) {
                counted =
                        CompletableFuture.supplyAsync(
                                () -> count(moment),
                                work -> Thread.ofPlatform().daemon().name("count").start(work));
                list =
                        counted.copy()
                                .completeOnTimeout(list, MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                                .join();
            }
            List<Fragment> all = new ArrayList<>(list);
            all.add(health(moment, address.toString()));
            all.add(
                    new Fragment(
                            "parts/key-list",
                            "list-head",
                            new ListHead(
                                    moment.cluster().heads(),
                                    address.toString(),
                                    list.isEmpty(),
                                    settings.readOnly())));
            return renderer.render(all);
        }

        private List<Fragment> count(Moment moment) {
            KeyListView view =
                    views.list(
                            address, () -> lists.sharedCount(address, moment.snapshot()), moment);
            Fragment list = view.asFragment(moment.cluster().heads(), settings.readOnly());
            EncodedKey key = address.key();
            if (key == null) {
                return List.of(list);
            }
            KeyCopiesView copies = views.copies(key, seen, moment);
            return List.of(
                    list,
                    new Fragment("parts/keys", "key-copies", new Copies(copies)),
                    new Fragment(
                            "parts/keys",
                            "key-news",
                            new NewValue(copies.news(address.open(key)))));
        }
    }
}
