package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.EventTimeline;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Sends updates to every open page: first the whole state, then only changes. Each poll of the
 * nodes results in one message, which also has all fragments of the page that have changed, so the
 * page shows them in one step.
 *
 * <p>Each page has a bounded queue and its own thread, so that a slow page does not delay others.
 * If a page falls behind, its queue is replaced by the whole state. The page stays connected, so it
 * shows "reconnecting" only if the dashboard is really gone.
 */
@Component
public final class EventStreamHub {

    /** Returns the HTML of a page's fragments by their ids. It may block. */
    public interface PageView {
        Map<String, String> fragmentsAt(Moment moment);
    }

    /** An event of the stream; {@code moment} is set if it changes what pages show. */
    private record Message(String name, Object body, @Nullable Moment moment) {}

    private static final Logger LOG = LoggerFactory.getLogger(EventStreamHub.class);

    /** The number of pages that may be connected at a time. Each holds a connection and a queue. */
    public static final int MAX_PAGES = 100;

    /**
     * The capacity of a page's queue. It limits the memory that is used for a browser that has
     * stopped reading its stream.
     */
    static final int MAX_QUEUED_EVENTS = 256;

    private final EventTimeline timeline;
    private final TrafficGenerator traffic;
    private final ChartSeries charts = new ChartSeries();
    private final Map<String, String> actionsInProgress = new TreeMap<>();
    private final List<Page> pages = new CopyOnWriteArrayList<>();
    private final KeyTotal keyTotal = new KeyTotal();
    private Moment moment;

    private final long startedMillis = System.currentTimeMillis();

    public EventStreamHub(ClusterPoller poller, EventTimeline timeline, TrafficGenerator traffic) {
        this.timeline = timeline;
        this.traffic = traffic;
        this.moment = momentOf(poller.snapshot());
        poller.onSnapshot(this::onSnapshot);
        timeline.onEvent(event -> publish(new Message("timeline", event, null)));
    }

    /** Shows the action in progress on a node; an empty text removes it. */
    public synchronized void showAction(String node, String text) {
        actionsInProgress.put(node, text);
        refresh(moment.snapshot(), null);
    }

    private synchronized void onSnapshot(ClusterSnapshot snapshot) {
        timeline.addEventsOf(snapshot);
        refresh(snapshot, charts.add(snapshot));
    }

    private Moment momentOf(ClusterSnapshot snapshot) {
        TrafficView trafficView = traffic.view();
        return new Moment(
                snapshot,
                ClusterView.of(snapshot, actionsInProgress, trafficView),
                trafficView,
                timeline.newestFirst(),
                keyTotal.after(snapshot),
                snapshot.keys() <= traffic.keyCount(),
                startedMillis);
    }

    private void refresh(ClusterSnapshot snapshot, ChartSeries.@Nullable Sample sample) {
        moment = momentOf(snapshot);
        Map<String, Object> delta = new LinkedHashMap<>();
        delta.put("page", moment.cluster().page());
        if (sample != null) {
            delta.put("sample", sample);
            delta.put("marks", charts.marks());
        }
        publish(new Message("delta", delta, moment));
    }

    /** Returns the whole state with all fragments. A page polls this if its stream fails. */
    public JsonNode state(PageView view) {
        Message all = wholeState();
        return withFragments(all.body, view.fragmentsAt(Objects.requireNonNull(all.moment)));
    }

    private synchronized Message wholeState() {
        Map<String, Object> state =
                Map.of(
                        "page", moment.cluster().page(),
                        "started", Long.toString(startedMillis),
                        "samples", charts.samples(),
                        "marks", charts.marks(),
                        "timeline", timeline.newestFirst());
        return new Message("snapshot", state, moment);
    }

    private static JsonNode withFragments(Object body, Map<String, String> fragments) {
        ObjectNode json = JsonMapper.shared().valueToTree(body);
        fragments.forEach(json.putObject("fragments")::put);
        return json;
    }

    public synchronized Moment moment() {
        return moment;
    }

    public List<ChartSeries.Sample> samples() {
        return charts.samples();
    }

    private synchronized void publish(Message message) {
        pages.forEach(page -> page.tell(message));
    }

    /** Opens the stream of a page. */
    public synchronized SseEmitter connect(PageView view) {
        if (pages.size() >= MAX_PAGES) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    MAX_PAGES + " pages are connected already. Close one and try again.");
        }
        Page page = new Page(view);
        pages.add(page);
        return page.emitter;
    }

    /** Ends all streams, so that they do not delay the shutdown. */
    @EventListener(ContextClosedEvent.class)
    public void closeStreams() {
        for (Page page : pages) {
            page.forget();
            page.emitter.complete();
        }
    }

    /**
     * One open page. Updates are queued only under the hub's lock, so that no change is lost
     * between the whole state and the first update.
     */
    private final class Page {

        private final SseEmitter emitter = new SseEmitter(0L);
        private final BlockingQueue<Message> queue = new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
        private final Thread sender =
                Thread.ofPlatform().daemon().name("event-stream").unstarted(this::send);
        private final PageView view;
        private final Map<String, String> sentFragments = new HashMap<>();

        Page(PageView view) {
            this.view = view;
            emitter.onCompletion(this::forget);
            emitter.onError(error -> forget());
            tell(wholeState());
            sender.start();
        }

        private void forget() {
            pages.remove(this);
            sender.interrupt();
        }

        void tell(Message message) {
            if (!queue.offer(message)) {
                queue.clear();
                tell(wholeState());
            }
        }

        private void send() {
            try {
                boolean connected = true;
                while (connected) {
                    Message message = queue.take();
                    connected =
                            write(
                                    message.name,
                                    JsonMapper.shared().writeValueAsString(bodyOf(message)));
                }
            } catch (InterruptedException closed) {
                // The stream has ended.
            } catch (RuntimeException bug) {
                LOG.error("An update of a page failed because of a bug. The page reconnects.", bug);
                emitter.complete();
            } finally {
                pages.remove(this);
            }
        }

        /** Sends an event; returns false if the browser has left, or the stream has ended. */
        private boolean write(String name, String data) {
            try {
                emitter.send(SseEmitter.event().name(name).data(data));
                return true;
            } catch (IOException | IllegalStateException gone) {
                return false;
            }
        }

        /**
         * Returns the body of a message with the fragments that have changed. If a newer delta is
         * already queued, a delta leaves its fragments to that one, and the page shows both
         * together.
         */
        private Object bodyOf(Message message) {
            if (message.moment == null) {
                return message.body;
            }
            if (message.name.equals("delta")
                    && queue.stream().anyMatch(later -> later.moment != null)) {
                return message.body;
            }
            Map<String, String> changed = new LinkedHashMap<>(view.fragmentsAt(message.moment));
            changed.entrySet().removeIf(sentFragments.entrySet()::contains);
            sentFragments.putAll(changed);
            return withFragments(message.body, changed);
        }
    }
}
