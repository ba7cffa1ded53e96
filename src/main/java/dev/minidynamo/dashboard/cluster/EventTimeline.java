package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.dashboard.process.NodeProcessEvent;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.NodeEvent;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The events of the agent and of all nodes, in one chronological list.
 *
 * <p>Repeated events of a node, such as stored hints, are combined into one event whose count
 * grows. {@link ClusterStart} combines the events of the start.
 */
@Component
public final class EventTimeline {

    public static final List<String> CATEGORIES =
            List.of("process", "links", "membership", "hints", "repair", "storage", "other");

    /** Bounds the memory of the dashboard and the size of the page. */
    private static final int MAX_EVENTS = 400;

    /** Combines the events of one outage, but not those of a later one. */
    private static final long REPEAT_WINDOW_MILLIS = 60_000;

    /**
     * The text of an event that counts something, such as "12 keys pulled by anti-entropy." Nodes
     * of all releases send the number only in the text.
     */
    private static final Pattern COUNTED =
            Pattern.compile("(\\d{1,15}) (hint|key|stale replica|segment)s?( .*)");

    /**
     * One event. Its text is a phrase that follows the name of the node. If the event is repeated,
     * it keeps its id, and its number or else {@code times} increases.
     */
    public record Event(
            long id,
            long atMillis,
            String node,
            String category,
            String kind,
            String text,
            int times) {

        /**
         * Whether another event of the same node repeats this one: it has the same kind and
         * happened within a minute, and the texts differ only in their numbers, such as "1 hint
         * stored" and "12 hints stored".
         */
        private boolean isRepeatedBy(long otherMillis, String otherKind, String otherText) {
            return kind.equals(otherKind)
                    && withoutNumbers(text).equals(withoutNumbers(otherText))
                    && Math.abs(atMillis - otherMillis) < REPEAT_WINDOW_MILLIS;
        }

        private static String withoutNumbers(String text) {
            return text.replaceAll("\\b[\\d.]+\\b|s\\b", "");
        }
    }

    /** An event before it is listed. */
    record Entry(long atMillis, String node, String category, String kind, String text) {}

    private final ClusterStart start = new ClusterStart(System.currentTimeMillis());
    private final List<Event> events = new ArrayList<>();
    private final Map<String, Long> lastSequence = new HashMap<>();
    private final List<Consumer<Event>> listeners = new CopyOnWriteArrayList<>();

    /**
     * The id of the next event. It starts at the current time, so that ids are higher than those of
     * an earlier process of the dashboard.
     */
    private long nextId = System.currentTimeMillis();

    public EventTimeline(ProcessSupervisor supervisor) {
        supervisor.onEvent(this::add);
    }

    /** Calls {@code listener} with each new or changed event. The listener must not block. */
    public void onEvent(Consumer<Event> listener) {
        listeners.add(listener);
    }

    public synchronized List<Event> newestFirst() {
        return new ArrayList<>(events.reversed());
    }

    public void add(NodeProcessEvent event) {
        String kind = event.state().word();
        Entry entry =
                new Entry(event.atMillis(), event.node().value(), "process", kind, event.text());
        start.onProcessEvent(event.state(), entry).forEach(this::list);
    }

    public void add(String node, String category, String kind, String text) {
        list(new Entry(System.currentTimeMillis(), node, category, kind, text));
    }

    /** Adds the nodes' events since the last snapshot; must be called by one thread only. */
    public void addEventsOf(ClusterSnapshot snapshot) {
        for (NodeSnapshot node : snapshot.nodes()) {
            String process = node.id() + "@" + node.report().startedMillis();
            lastSequence
                    .keySet()
                    .removeIf(old -> old.startsWith(node.id() + "@") && !old.equals(process));
            for (NodeEvent event : node.report().events()) {
                if (event.sequence() > lastSequence.getOrDefault(process, 0L)) {
                    lastSequence.put(process, event.sequence());
                    String kind = event.kind().toLowerCase(Locale.ROOT);
                    String shownKind = kind.replace("peer_down", "peer lost").replace('_', ' ');
                    Entry entry =
                            new Entry(
                                    event.atMillis(),
                                    node.id(),
                                    category(kind),
                                    shownKind,
                                    event.text());
                    start.onNodeEvent(node.report(), event, entry).forEach(this::list);
                }
            }
        }
        start.onSnapshot(snapshot).forEach(this::list);
    }

    private static String category(String kind) {
        return switch (kind.replaceAll("_.*", "")) {
            case "hint" -> "hints";
            case "peer" -> "membership";
            case "repaired", "restamped", "pulled", "synchronised" -> "repair";
            case "snapshot", "compacted" -> "storage";
            default -> "other";
        };
    }

    private void list(Entry entry) {
        Event event = insert(entry.atMillis, entry.node, entry.category, entry.kind, entry.text);
        // Called without the lock of this object. Otherwise, a deadlock is possible with a thread
        // that holds the lock of a listener and calls newestFirst().
        listeners.forEach(listener -> listener.accept(event));
    }

    /** Returns a text with the sum of the numbers of two events; null if they count nothing. */
    private static @Nullable String sum(String earlier, String later) {
        Matcher first = COUNTED.matcher(earlier);
        Matcher second = COUNTED.matcher(later);
        if (!first.matches() || !second.matches()) {
            return null;
        }
        long sum = Long.parseLong(first.group(1)) + Long.parseLong(second.group(1));
        return sum + " " + second.group(2) + "s" + second.group(3);
    }

    private synchronized Event insert(
            long atMillis, String node, String category, String kind, String text) {
        Event last =
                events.reversed().stream()
                        .filter(event -> event.node().equals(node))
                        .findFirst()
                        .filter(event -> event.isRepeatedBy(atMillis, kind, text))
                        .orElse(null);
        events.remove(last);
        long id = last == null ? nextId++ : last.id();
        int times = last == null ? 1 : last.times() + 1;
        String sum = last == null ? null : sum(last.text(), text);
        Event event =
                sum == null
                        ? new Event(id, atMillis, node, category, kind, text, times)
                        : new Event(id, atMillis, node, category, kind, sum, 1);
        events.add(event);
        events.sort(Comparator.comparingLong(Event::atMillis));
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
        return event;
    }
}
