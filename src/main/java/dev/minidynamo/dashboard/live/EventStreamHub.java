package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.EventTimeline;

import org.jspecify.annotations.Nullable;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter.SseEventBuilder;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Sends updates to every open page: first the whole state, then only changes.
 *
 * <p>Each page has a bounded queue and its own thread, so that a slow page does not delay others.
 * If a page falls behind, its queue is replaced by the whole state. The page stays connected, so it
 * shows "reconnecting" only if the dashboard is really gone.
 */
@RestController
public final class EventStreamHub {

    /** Each open page holds a connection and a queue. */
    static final int MAX_PAGES = 100;

    /** Bounds the memory for a page that does not read. */
    static final int MAX_QUEUED_EVENTS = 256;

    private final EventTimeline timeline;
    private final TrafficGenerator traffic;
    private final ChartSeries charts = new ChartSeries();
    private final Map<String, String> actionsInProgress = new TreeMap<>();
    private final Map<String, Long> partVersions = new TreeMap<>();
    private final List<Page> pages = new CopyOnWriteArrayList<>();
    private ClusterSnapshot shown;
    private Map<String, String> values;

    /** Pages compare this time with the one they know, to detect a restart of the dashboard. */
    private final long startedMillis = System.currentTimeMillis();

    /**
     * The last version number that a part of the page got. It starts at the current time, so that
     * versions are higher than those of an earlier process of the dashboard.
     */
    private long lastVersion = System.currentTimeMillis();

    public EventStreamHub(ClusterPoller poller, EventTimeline timeline, TrafficGenerator traffic) {

        this.timeline = timeline;
        this.traffic = traffic;
        this.shown = poller.snapshot();
        this.values = valuesOf(shown);
        poller.onSnapshot(this::onSnapshot);
        timeline.onEvent(event -> publish("timeline", event));
    }

    /** Shows the action in progress on a node; an empty text removes it. */
    public synchronized void showAction(String node, String text) {
        actionsInProgress.put(node, text);
        refresh(shown, null);
    }

    /** Makes every open page reload one of its parts, such as {@code scenario/handoff}. */
    public synchronized void reloadPart(String part) {
        partVersions.put(part, ++lastVersion);
        publish("changed", Map.of("part", part, "version", lastVersion));
    }

    private synchronized void onSnapshot(ClusterSnapshot snapshot) {
        timeline.addEventsOf(snapshot);
        refresh(snapshot, charts.add(snapshot));
    }

    private Map<String, String> valuesOf(ClusterSnapshot snapshot) {
        Map<String, String> all = LivePageTexts.of(snapshot, actionsInProgress);
        all.putAll(traffic.values());
        all.put("started", Long.toString(startedMillis));
        boolean empty = snapshot.keys() <= traffic.keyCount();
        all.put("store.empty", empty ? "true" : "");
        return all;
    }

    private void refresh(ClusterSnapshot snapshot, ChartSeries.@Nullable Sample sample) {
        Map<String, String> current = valuesOf(snapshot);
        Map<String, String> changes = new TreeMap<>(current);
        changes.entrySet().removeAll(values.entrySet());
        shown = snapshot;
        values = current;
        Map<String, Object> delta = new LinkedHashMap<>();
        delta.put("values", changes);
        if (sample != null) {
            delta.put("sample", sample);
            delta.put("marks", charts.marks());
        }
        publish("delta", delta);
    }

    /**
     * Returns the whole state, for new pages, and for pages that poll because their event stream
     * does not work.
     */
    @GetMapping("/events/state")
    public synchronized Map<String, Object> state() {
        return Map.of(
                "values", values,
                "samples", charts.samples(),
                "marks", charts.marks(),
                "timeline", timeline.newestFirst(),
                "parts", new TreeMap<>(partVersions));
    }

    /** A snapshot, and the {@link #state} that was made from it. */
    public record Moment(ClusterSnapshot snapshot, Map<String, Object> state) {}

    /** Returns what the open pages show now. A page must render all its parts from one moment. */
    public synchronized Moment moment() {
        return new Moment(shown, state());
    }

    private synchronized void publish(String name, Object body) {
        if (!pages.isEmpty()) {
            String data = JsonMapper.shared().writeValueAsString(body);
            pages.forEach(page -> page.tell(name, data));
        }
    }

    @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    public synchronized SseEmitter connect() {
        if (pages.size() >= MAX_PAGES) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    MAX_PAGES + " pages are connected already. Close one and try again.");
        }
        Page page = new Page();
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
        private final BlockingQueue<SseEventBuilder> queue =
                new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
        private final Thread sender =
                Thread.ofPlatform().daemon().name("event-stream").unstarted(this::send);

        Page() {
            emitter.onCompletion(this::forget);
            emitter.onError(error -> forget());
            tellAll();
            sender.start();
        }

        private void forget() {
            pages.remove(this);
            sender.interrupt();
        }

        private void tellAll() {
            tell("snapshot", JsonMapper.shared().writeValueAsString(state()));
        }

        void tell(String name, String data) {
            if (!queue.offer(SseEmitter.event().name(name).data(data))) {
                queue.clear();
                tellAll();
            }
        }

        private void send() {
            try {
                while (true) {
                    emitter.send(queue.take());
                }
            } catch (IOException | IllegalStateException | InterruptedException e) {
                forget();
            }
        }
    }
}
