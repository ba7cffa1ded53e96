package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Collects the events of a recording as {@link Fact}s, and words them in {@link #build}. Everything
 * that is added between two calls of {@link #endEvent} is one event.
 */
public final class RecordingBuilder {

    /** An event: what has happened, and the ring and the states of the nodes afterwards. */
    record Event(long micros, int ring, List<Integer> states, List<Fact> facts) {}

    final List<String> nodes;
    final List<Key> keys;
    final RecordedVersionTable versions;
    final List<Event> events = new ArrayList<>();
    final List<RecordedNodeState> states = new ArrayList<>();
    final List<Ring> rings = new ArrayList<>();
    final List<Recording.Message> messages = new ArrayList<>();
    final List<Recording.Comparison> comparisons = new ArrayList<>();

    /** The names of the clients that send or get messages, by the index of the message. */
    final Map<Integer, String> clients = new HashMap<>();

    /** False if the nodes are known to confirm a write before they sync it. */
    boolean syncsBeforeAck = true;

    private final Map<RecordedNodeState, Integer> stateNumbers = new HashMap<>();
    private final BooleanSupplier continuesLastEvent;
    private final List<Fact> pending = new ArrayList<>();
    private List<RecordedNodeState> shown = List.of();
    private @Nullable Ring ring;

    /**
     * Creates an empty recording.
     *
     * @param keys the keys that are shown; the caller may append more later
     */
    public RecordingBuilder(List<String> nodes, List<Key> keys, RecordedVersionTable versions) {
        this(nodes, keys, versions, () -> false);
    }

    /**
     * @param continuesLastEvent whether what is added now still belongs to the last event
     */
    RecordingBuilder(
            List<String> nodes,
            List<Key> keys,
            RecordedVersionTable versions,
            BooleanSupplier continuesLastEvent) {
        this.nodes = nodes;
        this.keys = keys;
        this.versions = versions;
        this.continuesLastEvent = continuesLastEvent;
    }

    /** Returns the number of the event to which everything that is added now belongs. */
    public int currentEvent() {
        return events.size() - (continuesLastEvent.getAsBoolean() ? 1 : 0);
    }

    public int lastEvent() {
        return events.size() - 1;
    }

    public void add(Fact fact) {
        pending.add(fact);
    }

    /** Adds a request between nodes or, unless {@code reply} is null, its reply. */
    public int send(int from, int to, Request request, @Nullable Reply reply) {
        MessageLabel label =
                reply == null ? MessageLabel.of(request) : MessageLabel.of(request, reply);
        return send(from, to, label, MessagePurpose.of(request, reply));
    }

    /**
     * Adds a message, and returns its number. A client's request arrives with the current event, so
     * it is shown as sent one event earlier.
     */
    public int send(int from, int to, MessageLabel label) {
        return send(from, to, label, MessagePurpose.OTHER);
    }

    private int send(int from, int to, MessageLabel label, MessagePurpose purpose) {
        int event = currentEvent();
        boolean asks = from == Recording.CLIENT;
        messages.add(
                new Recording.Message(
                        from,
                        to,
                        asks ? Math.max(0, event - 1) : event,
                        asks ? event : Recording.NEVER,
                        Recording.NEVER,
                        label.kind(),
                        label.label(),
                        label.text(),
                        purpose));
        add(new Fact.Transfer(messages.size() - 1, false));
        return messages.size() - 1;
    }

    public void arrive(int message) {
        messages.set(message, messages.get(message).arrivedAt(currentEvent()));
        add(new Fact.Transfer(message, true));
    }

    /** Records that a visitor has lost a message which was in flight. */
    void drop(int message) {
        messages.set(message, messages.get(message).droppedAt(currentEvent()));
    }

    public void useRing(Ring newRing) {
        ring = newRing;
    }

    /** Whether anything has happened since the last event, if the nodes now have these states. */
    public boolean hasChanged(List<RecordedNodeState> now) {
        return events.isEmpty()
                || !pending.isEmpty()
                || !now.equals(shown)
                || (ring != null && !isSame(ring, rings.get(events.getLast().ring)));
    }

    public void endEvent(long micros, List<RecordedNodeState> now) {
        if (continuesLastEvent.getAsBoolean()) {
            pending.addAll(0, events.removeLast().facts);
        }
        List<Integer> numbers = now.stream().map(this::numberOf).toList();
        events.add(new Event(micros, ringNumber(), numbers, List.copyOf(pending)));
        pending.clear();
        shown = now;
    }

    private int numberOf(RecordedNodeState state) {
        Integer known = stateNumbers.putIfAbsent(state, states.size());
        if (known != null) {
            return known;
        }
        states.add(state);
        return states.size() - 1;
    }

    private int ringNumber() {
        if (ring == null) {
            return 0;
        }
        if (rings.isEmpty() || !isSame(ring, rings.getLast())) {
            rings.add(ring);
        }
        return rings.size() - 1;
    }

    private static boolean isSame(Ring one, Ring other) {
        return one.fingerprint() == other.fingerprint();
    }

    // ---- the result

    public Recording build(
            Recording.Quorums quorums, List<Recording.Step> steps, ClientObservations told) {
        return build(
                quorums,
                steps,
                told,
                key -> Recording.Place.of(key.toString(), key, keys),
                text -> text);
    }

    /**
     * Returns the recording.
     *
     * @param placeOf returns the name of a key, and its position on the ring
     * @param edit changes the text of each event and message
     */
    public Recording build(
            Recording.Quorums quorums,
            List<Recording.Step> steps,
            ClientObservations told,
            Function<Key, Recording.Place> placeOf,
            UnaryOperator<String> edit) {
        EventText text = new EventText(this);
        List<Recording.Event> worded = new ArrayList<>();
        for (Event event : events) {
            List<String> lines = text.of(worded.size()).stream().map(edit).toList();
            worded.add(new Recording.Event(event.micros, event.ring, event.states, lines));
        }
        return new Recording(
                nodes,
                quorums,
                rings.stream().map(this::picture).toList(),
                keys.stream().map(placeOf).toList(),
                versions.list(),
                List.copyOf(states),
                worded,
                messages.stream().map(message -> message.saying(edit)).toList(),
                List.copyOf(comparisons),
                List.copyOf(steps),
                told,
                PuzzleOrRuleVerdict.NONE);
    }

    Recording.Ring picture(Ring shownRing) {
        return new Recording.Ring(
                shownRing.vnodes().stream()
                        .map(vnode ->
                                new Recording.Arc(
                                        Recording.angle(vnode.token()), indexOf(vnode.node())))
                        .toList(),
                keys.stream().map(key -> order(shownRing.preferenceList(key))).toList());
    }

    private List<Integer> order(PreferenceList list) {
        return Stream.concat(list.owners().stream(), list.fallbacks().stream())
                .map(this::indexOf)
                .toList();
    }

    int indexOf(NodeId node) {
        return nodes.indexOf(node.value());
    }
}
