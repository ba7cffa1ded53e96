package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.recording.RecordedNodeState.PeerView;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records the visible state of a simulated cluster. The code that runs the cluster calls {@link
 * #sample} after each task. Everything that happens at the same instant of virtual time is one
 * event.
 */
public class SimClusterRecorder implements SimClusterListener {

    /** The time that an answer takes from a node to a client. */
    private static final long TO_CLIENT_NANOS = 200_000;

    /**
     * The maximum number of calls of {@link #sample}. It bounds the time that one recording can
     * take.
     */
    private static final int MAX_SAMPLES = 1_000_000;

    private final SimCluster cluster;
    private final List<String> names;

    /** The shown keys, followed by those of their hidden keys that have been written so far. */
    private final List<Key> keys;

    private final Set<LessonMessageTopic> topics;
    private final long beganNanos;
    private final RecordedVersionTable versions = new RecordedVersionTable();
    private final List<SimNodeStateReader> stateReaders = new ArrayList<>();
    private final StateChangeText changes;
    public final RecordedClientHistory clientHistory;
    private final Map<RecordedNodeState, Integer> states = new LinkedHashMap<>();
    private final Map<Integer, Integer> rings = new LinkedHashMap<>();
    private final List<Recording.Event> events = new ArrayList<>();
    private final List<Recording.Message> messages = new ArrayList<>();

    /** The arrival times of the messages in transit, by their index in {@link #messages}. */
    private final Map<Integer, Long> underWay = new LinkedHashMap<>();

    /** The clients to which answers go, by the index of the answer in {@link #messages}. */
    private final Map<Integer, String> answeredClients = new LinkedHashMap<>();

    private final List<String> sentences = new ArrayList<>();
    private final MerkleWalkRecorder trees;
    private List<RecordedNodeState> shown = List.of();
    private String refusal = "";
    private long lastNanos = -1;
    private int clientsWaiting;
    private boolean moved;
    private int samples;
    private boolean showsHints = true;

    public SimClusterRecorder(
            SimCluster cluster, List<Key> clientKeys, Set<LessonMessageTopic> topics) {
        this.cluster = cluster;
        this.names = cluster.nodes.stream().map(node -> node.id.value()).toList();
        this.keys = new ArrayList<>(clientKeys);
        this.topics = topics;
        this.beganNanos = cluster.loop.nowNanos();
        this.clientHistory = new RecordedClientHistory(cluster.spec);
        this.trees = new MerkleWalkRecorder(clientKeys, versions);
        this.changes = new StateChangeText(names, keys, versions);
        for (SimNode node : cluster.nodes) {
            boolean beliefs = topics.contains(LessonMessageTopic.HEARTBEATS);
            stateReaders.add(new SimNodeStateReader(cluster, node, keys, versions, beliefs));
        }
    }

    // ---- messages and actions

    @Override
    public void asked(SimNode from, SimNode to, Request request) {
        if (request instanceof Request.Write write) {
            learn(write.key(), write.cell());
        }
    }

    private void learn(Key key, Cell cell) {
        if (!key.isHidden()) {
            versions.learn(cell);
            return;
        }
        versions.learn(key, cell);
        if (!keys.contains(key) && keys.contains(HiddenKey.clientKeyOf(key))) {
            keys.add(key);
        }
    }

    @Override
    public void answered(SimNode by, Request request, Reply reply) {
        if (request instanceof Request.Read read && reply instanceof Reply.Found found) {
            learn(read.key(), found.cell());
        } else if (reply instanceof Reply.Found found) {
            versions.learn(found.cell());
        } else if (reply instanceof Reply.Cells cells) {
            cells.cells().forEach(cell -> learn(cell.key(), cell.cell()));
        }
    }

    @Override
    public void travels(
            SimNode from, SimNode to, Request request, @Nullable Reply reply, long arrivesNanos) {
        if (topics.contains(LessonMessageTopic.of(request))) {
            MessageLabel label =
                    reply == null ? MessageLabel.of(request) : MessageLabel.of(request, reply);
            addMessage(from.index, to.index, label, arrivesNanos);
            sentences.add(from.id + " to " + to.id + ": " + label.text());
        }
        if (reply != null && topics.contains(LessonMessageTopic.TREES)) {
            trees.compared(current(), to, from, request, reply);
        }
    }

    private void addMessage(int from, int to, MessageLabel label, long arrivesNanos) {
        if (arrivesNanos != SimNetwork.LOST) {
            underWay.put(messages.size(), arrivesNanos);
        }
        messages.add(label.message(from, to, current(), Recording.NEVER));
        moved = true;
    }

    /**
     * Records a client's request that has just reached a node. The page shows it as sent one event
     * earlier.
     */
    public RecordedClientHistory.Request onClientRequest(
            String client, int node, Key key, MessageLabel label) {
        clientsWaiting++;
        int event = current();
        messages.add(label.message(Recording.CLIENT, node, Math.max(0, event - 1), event));
        sentences.add(
                (client.isEmpty() ? "a client" : client)
                        + " to "
                        + names.get(node)
                        + ": "
                        + label.text());
        return clientHistory.onRequest(client, node, key, label, messages.size() - 1);
    }

    public void onClientAnswer(RecordedClientHistory.Request request, RecordedClientResult answer) {
        clientsWaiting--;
        MessageLabel label = answer.words();
        boolean silence = label.equals(MessageLabel.SILENCE);
        long arrives = cluster.loop.nowNanos() + (silence ? 0 : TO_CLIENT_NANOS);
        addMessage(request.node, Recording.CLIENT, label, arrives);
        clientHistory.onAnswer(request, answer, messages.size() - 1);
        // This empty task makes the caller run sample() at the time of arrival.
        cluster.loop.at(arrives, () -> {});
        String name = names.get(request.node);
        String client = request.client.isEmpty() ? "the client" : request.client;
        answeredClients.put(messages.size() - 1, client);
        sentences.add(
                silence
                        ? client + " gets no answer from " + name
                        : name + " to " + client + ": " + label.text());
    }

    /** Records a sentence about an action from outside, such as a node being killed. */
    public void addSentence(String sentence) {
        sentences.add(sentence);
    }

    /** Leaves the hints of all nodes out of the following events, or shows them again. */
    public void showHints(boolean shown) {
        showsHints = shown;
    }

    // ---- events

    /** Returns the number of the event at the current instant, even if it is not recorded yet. */
    private int current() {
        return events.size() - (cluster.loop.nowNanos() == lastNanos ? 1 : 0);
    }

    public int lastEvent() {
        return events.size() - 1;
    }

    /** Whether no recorded message is in transit and no client waits for an answer. */
    public boolean isQuiet() {
        return underWay.isEmpty() && clientsWaiting == 0;
    }

    /** Returns the messages that have been sent and have not arrived yet. */
    public List<Recording.Message> messagesUnderWay() {
        return underWay.keySet().stream().map(messages::get).toList();
    }

    public RecordedNodeState stateOf(int node) {
        return shown.get(node);
    }

    /** Whether a node has this value for the first key. An empty value means that it holds none. */
    public boolean holds(int node, String value) {
        List<Integer> copies = stateOf(node).copies();
        int held = copies.isEmpty() ? RecordedNodeState.NOTHING : copies.getFirst();
        return held == RecordedNodeState.NOTHING
                ? value.isEmpty()
                : versions.labelOf(held).equals(value);
    }

    /**
     * Whether a node has a ballot of {@code writer}, or a proposal that is not cleared, for the
     * first key.
     */
    public boolean holds(int node, HiddenKey role, NodeId writer) {
        Node running = cluster.nodes.get(node).node();
        IndexEntry entry = running == null ? null : running.store().entry(role.of(keys.getFirst()));
        return entry != null && !entry.tombstone() && entry.version().writer().equals(writer);
    }

    /** Describes the visible state of all nodes in sentences. */
    public Set<String> facts() {
        Set<String> facts = new LinkedHashSet<>();
        if (!refusal.isEmpty()) {
            facts.add(refusal);
        }
        List<PeerView> none = Collections.nCopies(shown.size(), new PeerView("", 0));
        RecordedNodeState nothing =
                new RecordedNodeState("up", List.of(), List.of(), "", 0, List.of(), none);
        for (int node = 0; node < shown.size(); node++) {
            changes.between(node, nothing, shown.get(node)).stream()
                    .map(SimClusterRecorder::inShort)
                    .forEach(facts::add);
        }
        for (NodeId node : cluster.ring(cluster.newestRing()).nodes()) {
            facts.add(node + " is on the ring");
        }
        return facts;
    }

    private static String inShort(String sentence) {
        return sentence.replace(", on its disk", "");
    }

    /**
     * Returns the sentences of the events {@code from} to {@code to}, except those about messages
     * that arrive.
     */
    public Set<String> sentencesBetween(int from, int to) {
        return events.subList(from, to + 1).stream()
                .flatMap(event -> event.texts().stream())
                .filter(text -> !text.contains(" gets “"))
                .map(SimClusterRecorder::inShort)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    public long microsOf(int event) {
        return events.get(event).micros();
    }

    /** Returns the last event before a time, or 0 if there is none. */
    public int eventBefore(long micros) {
        int event = lastEvent();
        while (event > 0 && microsOf(event) >= micros) {
            event--;
        }
        return event;
    }

    public List<Recording.Comparison> comparisons() {
        return trees.list();
    }

    public void sample() {
        if (++samples > MAX_SAMPLES) {
            throw new IllegalArgumentException("Too much happens here to be shown.");
        }
        long now = cluster.loop.nowNanos();
        underWay.entrySet()
                .removeIf(flight -> flight.getValue() <= now && arrives(flight.getKey()));
        if (!refusal.equals(cluster.operator.refusal())) {
            refusal = cluster.operator.refusal();
            sentences.add(refusal.isEmpty() ? "the ring can change now" : refusal);
        }
        List<RecordedNodeState> seen = new ArrayList<>();
        for (SimNodeStateReader reader : stateReaders) {
            seen.add(reader.read(clientsWaiting > 0, showsHints));
        }
        int ring = rings.computeIfAbsent(cluster.newestRing(), _ -> rings.size());
        boolean sameRing = !events.isEmpty() && events.getLast().ring() == ring;
        if (moved || !sentences.isEmpty() || !sameRing || !seen.equals(shown)) {
            add(now, ring, seen);
        }
    }

    private boolean arrives(int place) {
        Recording.Message message = messages.get(place).arrivedAt(current());
        messages.set(place, message);
        if (!message.text().equals(MessageLabel.SILENCE.text())) {
            String what = " gets “" + message.text() + "” from ";
            String receiver =
                    message.to() == Recording.CLIENT
                            ? answeredClients.get(place)
                            : names.get(message.to());
            sentences.add(receiver + what + names.get(message.from()));
        }
        moved = true;
        return true;
    }

    private void add(long now, int ring, List<RecordedNodeState> seen) {
        for (int node = 0; node < shown.size(); node++) {
            sentences.addAll(changes.between(node, shown.get(node), seen.get(node)));
        }
        List<String> texts = new ArrayList<>();
        if (now == lastNanos) {
            texts.addAll(events.removeLast().texts());
        }
        texts.addAll(sentences);
        List<Integer> numbers = new ArrayList<>();
        for (RecordedNodeState state : seen) {
            numbers.add(states.computeIfAbsent(state, _ -> states.size()));
        }
        long micros = (now - beganNanos) / 1_000;
        events.add(new Recording.Event(micros, ring, List.copyOf(numbers), List.copyOf(texts)));
        sentences.clear();
        moved = false;
        shown = seen;
        lastNanos = now;
    }

    // ---- the result

    public Recording recording(List<Recording.Step> steps) {
        SimClusterSpec spec = cluster.spec;
        return new Recording(
                names,
                new Recording.Quorums(spec.n(), spec.r(), spec.w(), spec.vnodes()),
                rings.keySet().stream().map(number -> facts(cluster.ring(number))).toList(),
                keys.stream().map(key -> Recording.Place.of(key.toString(), key, keys)).toList(),
                versions.list(),
                List.copyOf(states.keySet()),
                List.copyOf(events),
                List.copyOf(messages),
                trees.list(),
                List.copyOf(steps),
                clientHistory.clientView(),
                PuzzleOrRuleVerdict.NONE);
    }

    private Recording.Ring facts(Ring ring) {
        return new Recording.Ring(
                ring.vnodes().stream()
                        .map(vnode ->
                                new Recording.Arc(
                                        Recording.angle(vnode.token()),
                                        SimClusterSpec.index(vnode.node())))
                        .toList(),
                keys.stream().map(key -> SimClusterSpec.order(ring, key)).toList());
    }
}
