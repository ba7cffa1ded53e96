package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Passes the visible state of a simulated cluster to a {@link RecordingBuilder}. The code that runs
 * the cluster calls {@link #sample} after each task. Everything that happens at the same instant of
 * virtual time is one event.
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

    /** The shown keys, followed by those of their hidden keys that have been written so far. */
    private final List<Key> keys;

    private final Set<LessonMessageTopic> topics;
    private final long beganNanos;
    private final RecordedVersionTable versions = new RecordedVersionTable();
    private final List<SimNodeStateReader> stateReaders = new ArrayList<>();
    private final RecordingBuilder builder;
    public final RecordedClientHistory clientHistory;

    /** The arrival times of the messages in transit, by the number of the message. */
    private final Map<Integer, Long> underWay = new LinkedHashMap<>();

    /** The messages between nodes among those in transit, by their number. */
    private final Map<Integer, SimNetwork.Flight> flights = new LinkedHashMap<>();

    private final MerkleWalkRecorder trees;
    private String refusal = "";
    private long lastNanos = -1;
    private int clientsWaiting;
    private int samples;
    private boolean showsHints = true;

    public SimClusterRecorder(
            SimCluster cluster, List<Key> clientKeys, Set<LessonMessageTopic> topics) {
        this.cluster = cluster;
        this.keys = new ArrayList<>(clientKeys);
        this.topics = topics;
        this.beganNanos = cluster.loop.nowNanos();
        this.clientHistory = new RecordedClientHistory(cluster.spec);
        this.builder =
                new RecordingBuilder(
                        cluster.nodes.stream().map(node -> node.id.value()).toList(),
                        keys,
                        versions,
                        () -> cluster.loop.nowNanos() == lastNanos);
        builder.syncsBeforeAck = cluster.spec.sync() instanceof SyncMode.Always;
        this.trees = new MerkleWalkRecorder(clientKeys, versions, builder.comparisons);
        for (SimNode node : cluster.nodes) {
            boolean beliefs = topics.contains(LessonMessageTopic.HEARTBEATS);
            stateReaders.add(new SimNodeStateReader(cluster, node, keys, versions, beliefs));
        }
    }

    // ---- what the picture includes

    /** Leaves the hints of all nodes out of the following events, or shows them again. */
    public void showHints(boolean shown) {
        showsHints = shown;
    }

    /** Adds the log and the index of a node to its states. */
    public void showLog(int node) {
        stateReaders.get(node).showLog();
    }

    /** Adds their timestamps to all versions and writes. */
    public void showTimestamps() {
        versions.showTimestampsSince(SimClock.START_MILLIS + beganNanos / 1_000_000);
    }

    // ---- processes and disks

    @Override
    public void ended(SimNode node) {
        stateReaders.get(node.index).onDiskChanged();
    }

    @Override
    public void destroyed(SimNode node) {
        stateReaders.get(node.index).onDiskChanged();
    }

    @Override
    public void powerLost(SimNode node) {
        stateReaders.get(node.index).onDiskChanged();
        clientHistory.onPowerLost();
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
            int message = builder.send(from.index, to.index, request, reply);
            if (arrivesNanos != SimNetwork.LOST) {
                underWay.put(message, arrivesNanos);
                flights.put(
                        message,
                        new SimNetwork.Flight(from.index, to.index, request, arrivesNanos));
            }
        }
        if (reply != null && topics.contains(LessonMessageTopic.TREES)) {
            trees.compared(builder.currentEvent(), to, from, request, reply);
        }
    }

    /**
     * Loses one of the recorded messages that are in flight from one node to another, if there is
     * one.
     *
     * @param place 1 for the message that was sent first
     */
    public void loseMessage(int from, int to, int place) {
        List<Integer> messages = new ArrayList<>(flights.keySet());
        messages.removeIf(message ->
                builder.messages.get(message).from() != from
                        || builder.messages.get(message).to() != to);
        if (place <= messages.size()) {
            Integer message = messages.get(place - 1);
            underWay.remove(message);
            builder.drop(message);
            cluster.network.lose(Objects.requireNonNull(flights.remove(message)));
            add(new Fact.Action(Fact.Verb.LOSE, from, to));
        }
    }

    /** Records a client's request that has just reached a node. */
    public RecordedClientHistory.Request onClientRequest(
            String client, int node, Key key, MessageLabel label) {
        clientsWaiting++;
        int message = builder.send(Recording.CLIENT, node, label);
        builder.clients.put(message, client);
        return clientHistory.onRequest(client, node, key, label, message);
    }

    public void onClientAnswer(RecordedClientHistory.Request request, RecordedClientResult answer) {
        clientsWaiting--;
        boolean silence = answer.equals(RecordedClientResult.SILENCE);
        long arrives = cluster.loop.nowNanos() + (silence ? 0 : TO_CLIENT_NANOS);
        int message = builder.send(request.node, Recording.CLIENT, answer.words());
        builder.clients.put(message, request.client);
        underWay.put(message, arrives);
        AnswerExplainer explainer =
                new AnswerExplainer(
                        builder,
                        request.question,
                        node -> stateReaders.get(builder.indexOf(node)).whyBehind(request.key));
        clientHistory.onAnswer(request, answer, message, explainer.explain(answer));
        // This empty task makes the caller run sample() at the time of arrival.
        cluster.loop.at(arrives, () -> {});
    }

    /** Records something that no state shows, such as an action from outside. */
    public void add(Fact fact) {
        builder.add(fact);
    }

    public void addRemark(String text) {
        builder.add(new Fact.Remark(text));
    }

    // ---- events

    /** Returns a view of the facts so far, for nodes in which these features are disabled. */
    public RecordedFacts facts(Set<OptionalStoreFeature> disabled) {
        return new RecordedFacts(builder, clientHistory, disabled);
    }

    public int indexOf(Key key) {
        return keys.indexOf(key);
    }

    public int lastEvent() {
        return builder.lastEvent();
    }

    public boolean isClientWaiting() {
        return clientsWaiting > 0;
    }

    /** Whether no recorded message is in transit and no client waits for an answer. */
    public boolean isQuiet() {
        return underWay.isEmpty() && clientsWaiting == 0;
    }

    public RecordedNodeState stateOf(int node) {
        return NodeStateFacts.at(builder, lastEvent(), node).state();
    }

    public long microsOf(int event) {
        return builder.events.get(event).micros();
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
        return List.copyOf(builder.comparisons);
    }

    /** Records an event if anything has changed. */
    public void sample() {
        sample(false);
    }

    /** Records an event at the current instant, even if nothing has changed. */
    public void markInstant() {
        sample(true);
    }

    private void sample(boolean always) {
        if (++samples > MAX_SAMPLES) {
            throw new IllegalArgumentException("Too much happens here to be shown.");
        }
        long now = cluster.loop.nowNanos();
        underWay.entrySet()
                .removeIf(flight -> {
                    if (flight.getValue() <= now) {
                        builder.arrive(flight.getKey());
                        flights.remove(flight.getKey());
                    }
                    return flight.getValue() <= now;
                });
        if (!refusal.equals(cluster.operator.refusal())) {
            refusal = cluster.operator.refusal();
            addRemark(refusal.isEmpty() ? "the ring can change now" : refusal);
        }
        List<RecordedNodeState> states = new ArrayList<>();
        for (SimNodeStateReader reader : stateReaders) {
            states.add(reader.read(clientsWaiting > 0, showsHints));
        }
        builder.useRing(cluster.ring(cluster.newestRing()));
        if (always || builder.hasChanged(states)) {
            builder.endEvent((now - beganNanos) / 1_000, states);
            lastNanos = now;
        }
    }

    public Recording recording(List<Recording.Step> steps) {
        return builder.build(
                clientHistory.quorums, steps, clientHistory.clientView(versions::timestampOf));
    }
}
