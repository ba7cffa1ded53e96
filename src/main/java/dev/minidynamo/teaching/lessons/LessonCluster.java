package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ring.RingShares;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster and the clients of a lesson. Methods identify a node by its position in the
 * preference list of the lesson's key. Positions 1 to N are the owners, followed by the fallbacks
 * and then by the nodes that have not joined yet.
 */
public class LessonCluster {

    /**
     * The number of keys besides the lesson's key. They give the nodes data to compare and to move.
     */
    private static final int OTHER_KEYS = 12;

    /** Fixed, so that a lesson is the same for everyone. */
    private static final long SEED = 1;

    /**
     * The duration of a fault that does not end by itself, in milliseconds. It is longer than any
     * lesson.
     */
    private static final long FOR_EVER = 100_000_000;

    /** The time before the lesson begins, in which the nodes meet and agree on their ring. */
    private static final long WARM_UP_MILLIS = 6_000;

    /**
     * The default limit for waiting for an event. It is longer than the grace period of simulated
     * tombstones, because a lesson may wait for the removal of a tombstone.
     */
    private static final long MAX_WAIT_MILLIS = 90_000;

    /** The timeout of the writes of the other keys. {@link LessonClient} uses the same timeout. */
    private static final long TIMEOUT_MILLIS = 2_000;

    /**
     * The time for which the cluster runs after each write of another key, and between two checks
     * in {@link #settle}. It is short, so that waiting adds little time to a recording.
     */
    private static final long SHORT_PAUSE_MILLIS = 3;

    /**
     * How often anti-entropy is enabled again at the end of a run, so that it soon runs on a node
     * that has restarted.
     */
    private static final long POLL_MILLIS = 100;

    /**
     * The minimum time for which the cluster runs on at the end. In this time, peers notice the
     * last fault and repairs begin.
     */
    private static final long SETTLE_NANOS = 5_000_000_000L;

    final SimCluster cluster;
    final List<Integer> order;
    final SimClusterRecorder recorder;
    private final Key key;
    private final Map<String, LessonClient> clients = new HashMap<>();
    private final QuorumMode mode;
    private final long beganNanos;
    private final List<Answer> answers = new ArrayList<>();

    /** The client that sends the script's next request. */
    private LessonClient client;

    record Answer(String client, MessageLabel words) {}

    /**
     * The maximum time to wait for an event that may not happen, because a visitor has changed the
     * lesson. Null if the event must happen.
     */
    @Nullable Long maxWaitMillis;

    /**
     * Starts the nodes, waits until they have exchanged heartbeats, and writes some keys besides
     * the lesson's key.
     */
    LessonCluster(LessonSetup setup, LessonRunOverrides overrides) {
        SimClusterSpec spec = setup.spec();
        key = Key.utf8(setup.key());
        cluster =
                new SimCluster(
                        new SimulationPlan(SEED, spec, List.of()),
                        new LongRetentionNodeFactory(overrides.nodeFactory()));
        order = new ArrayList<>(SimClusterSpec.order(SimCluster.ring(spec.config()), key));
        // The nodes that have not joined the ring yet come last.
        IntStream.range(order.size(), spec.nodes()).forEach(order::add);
        cluster.nodes.forEach(SimNode::boot);
        cluster.loop.runFor(WARM_UP_MILLIS);
        for (int i = 1; i <= OTHER_KEYS; i++) {
            ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
            Key other = Key.utf8("dish-" + i);
            OperationOptions options =
                    OperationOptions.of(spec.n(), QuorumMode.SLOPPY, TIMEOUT_MILLIS);
            Objects.requireNonNull(node(1).node())
                    .coordinator()
                    .put(other, value, options, _ -> {});
            cluster.loop.runFor(SHORT_PAUSE_MILLIS);
        }
        recorder =
                new SimClusterRecorder(
                        cluster,
                        VisitorActionRunner.keys(List.of(key), overrides.actions()),
                        setup.topics());
        mode = overrides.mode(true, true);
        client = clientNamed(ClientObservations.UNNAMED);
        beganNanos = cluster.loop.nowNanos();
        cluster.setListener(recorder);
        recorder.sample();
        new VisitorActionRunner(cluster, recorder, overrides).plan();
    }

    /**
     * Enables hint delivery and anti-entropy, which the lesson may have paused, and runs until
     * {@code endMillis} after the start of the lesson, but for at least five more seconds.
     */
    void runToEnd(long endMillis) {
        long end =
                Math.max(
                        beganNanos + endMillis * Clock.NANOS_PER_MILLI,
                        cluster.loop.nowNanos() + SETTLE_NANOS);
        long latest = end + SETTLE_NANOS;
        deliverHints(true);
        do {
            running().forEach(node -> node.antiEntropy().setEnabled(true));
            run(POLL_MILLIS);
        } while (cluster.loop.nowNanos() < end
                || (!cluster.hasDesiredRing() && cluster.loop.nowNanos() < latest));
        showTime();
    }

    private void showTime() {
        recorder.addSentence("a few seconds have passed");
        recorder.sample();
    }

    /** Runs for three seconds, in which the nodes notice failures. */
    public void wait3Seconds() {
        run(3_000);
        showTime();
    }

    String name(int place) {
        return node(place).id.value();
    }

    private SimNode node(int place) {
        return cluster.nodes.get(order.get(place - 1));
    }

    private Stream<Node> running() {
        return cluster.nodes.stream().map(SimNode::node).filter(Objects::nonNull);
    }

    int owns() {
        return cluster.spec.n();
    }

    boolean mustMeet() {
        return cluster.spec.r() + cluster.spec.w() > cluster.spec.n();
    }

    /**
     * Whether a conditional write needs an answer from every owner. It writes to W owners and reads
     * from N - W + 1, so this is the case if W is N or 1.
     */
    boolean conditionsNeedAllOwners() {
        return cluster.spec.w() == owns() || cluster.spec.w() == 1;
    }

    String answer() {
        return answers.isEmpty() ? "" : answers.getLast().words().label();
    }

    /** Returns the answers that the script's clients have got so far. */
    List<Answer> answers() {
        return answers;
    }

    /** Returns the share of the ring that the arcs of the node at this position cover. */
    double shareOfRing(int place) {
        return RingShares.ofFirstOwner(cluster.ring(cluster.newestRing()), node(place).id);
    }

    /** Returns the share of all copies that the node at this position owns. */
    double shareOfCopies(int place) {
        return cluster.ring(cluster.newestRing()).ownership(node(place).id);
    }

    /** Returns the number of keys that the lesson has written. */
    int keyCount() {
        return OTHER_KEYS + 1;
    }

    /** Returns the number of hashes of Merkle trees that the nodes have compared so far. */
    int hashesCompared() {
        return recorder.comparisons().stream()
                .filter(comparison -> comparison.level() <= MerkleTree.LEAF_LEVEL)
                .mapToInt(comparison -> comparison.mine().size())
                .sum();
    }

    // ---- time

    void run(long millis) {
        runUntil(cluster.loop.nowNanos() + millis * Clock.NANOS_PER_MILLI);
    }

    final void runUntil(long nanos) {
        while (cluster.loop.runNextUntil(nanos)) {
            recorder.sample();
        }
        recorder.sample();
    }

    /**
     * Runs until the condition holds. If the time limit passes first, the method returns normally
     * if {@link #maxWaitMillis} is set, and otherwise throws an exception.
     */
    void await(BooleanSupplier reached) {
        long end = cluster.loop.nowNanos() + maxWaitMillis() * Clock.NANOS_PER_MILLI;
        while (!reached.getAsBoolean()) {
            if (!cluster.loop.runNextUntil(end)) {
                if (maxWaitMillis != null) {
                    return;
                }
                throw new IllegalStateException("This does not happen: " + recorder.lastEvent());
            }
            recorder.sample();
        }
    }

    private long maxWaitMillis() {
        return maxWaitMillis == null ? MAX_WAIT_MILLIS : maxWaitMillis;
    }

    /**
     * Runs until all recorded messages have arrived and no client waits, or until the maximum time
     * is over.
     */
    void settle() {
        long end = cluster.loop.nowNanos() + maxWaitMillis() * Clock.NANOS_PER_MILLI;
        do {
            run(SHORT_PAUSE_MILLIS);
        } while (!recorder.isQuiet() && cluster.loop.nowNanos() < end);
    }

    // ---- clients

    /**
     * Lets the client with this name send the following requests. Each client remembers its own
     * last read.
     */
    LessonCluster as(String name) {
        client = clientNamed(name);
        return this;
    }

    private LessonClient clientNamed(String name) {
        return clients.computeIfAbsent(name, _ -> new LessonClient(name, cluster, recorder, key));
    }

    /** Writes a value, and waits until all messages about it have arrived. */
    public void put(int at, String value) {
        putUntilAnswered(at, value);
        settle();
    }

    /** Writes a value that replaces all siblings that the last read has found. */
    void merge(int at, String value) {
        sendAndWait(onAnswer -> client.merge(coordinator(at), value, onAnswer));
        settle();
    }

    /** Writes a value, and waits only until the coordinator sends its answer. */
    void putUntilAnswered(int at, String value) {
        sendAndWait(onAnswer -> client.put(coordinator(at), value, QuorumMode.SLOPPY, onAnswer));
    }

    /**
     * Writes a value in strict mode: its version is higher than all earlier ones, even if clocks
     * are wrong.
     */
    void putStrictly(int at, String value) {
        sendAndWait(onAnswer -> client.put(coordinator(at), value, mode, onAnswer));
        settle();
    }

    /**
     * Sends a write whose condition is the version of the last read, and does not wait for the
     * answer.
     */
    void beginPutIfUnchanged(int at, String value) {
        String name = client.name;
        client.putIfUnchanged(
                coordinator(at), value, label -> answers.add(new Answer(name, label)));
    }

    /** Reads the key in strict mode, and waits until all messages about it have arrived. */
    void getStrictly(int at) {
        sendAndWait(onAnswer -> client.get(coordinator(at), QuorumMode.STRICT, onAnswer));
        settle();
    }

    void delete(int at) {
        sendAndWait(onAnswer -> client.delete(coordinator(at), QuorumMode.SLOPPY, onAnswer));
        settle();
    }

    /** Reads the key, and waits only until the coordinator sends its answer. */
    void get(int at) {
        sendAndWait(onAnswer -> client.get(coordinator(at), QuorumMode.SLOPPY, onAnswer));
    }

    /** Reads the key with {@code r=1}, and waits only until the coordinator sends its answer. */
    void getOneCopy(int at) {
        sendAndWait(onAnswer -> client.getOneCopy(coordinator(at), onAnswer));
    }

    /**
     * Returns the node at this position. If it is down, returns the next running node, as a client
     * would choose another one.
     */
    private SimNode coordinator(int place) {
        return IntStream.range(0, order.size())
                .mapToObj(i -> node(1 + (place - 1 + i) % order.size()))
                .filter(node -> node.node() != null)
                .findFirst()
                .orElse(node(place));
    }

    private void sendAndWait(Consumer<Consumer<MessageLabel>> question) {
        String name = client.name;
        boolean[] waiting = {true};
        question.accept(label -> {
            waiting[0] = false;
            answers.add(new Answer(name, label));
        });
        await(() -> !waiting[0]);
    }

    // ---- faults and changes of the ring

    public void kill(int place) {
        recorder.addSentence(name(place) + " is killed");
        node(place).endFor(SimNode.End.KILL, FOR_EVER);
        recorder.sample();
    }

    void start(int place) {
        node(place).boot();
        await(() -> node(place).node() != null);
    }

    void pause(int place, long millis) {
        recorder.addSentence(name(place) + " is paused");
        node(place).pause(millis);
        recorder.sample();
    }

    boolean isPaused(int place) {
        return node(place).process().paused();
    }

    void cut(int place, boolean cut) {
        for (SimNode other : cluster.nodes) {
            if (other != node(place)) {
                cutLink(node(place), other, cut);
            }
        }
    }

    public void cut(int place, int other, boolean cut) {
        cutLink(node(place), node(other), cut);
    }

    private void cutLink(SimNode a, SimNode b, boolean cut) {
        String can = cut ? " cannot reach each other" : " can reach each other again";
        recorder.addSentence(a.id + " and " + b.id + can);
        cluster.network.links().cut(a.index, b.index, cut ? 1 : -1);
        cluster.network.links().cut(b.index, a.index, cut ? 1 : -1);
    }

    void slow(int from, int to, long millis) {
        cluster.network.links().slow(node(from).index, node(to).index, millis);
    }

    void jump(int place, long millis) {
        node(place).clock.jump(millis);
    }

    /** Makes all nodes members of the ring, including those that have not joined yet. */
    void join() {
        cluster.operator.setDesiredMembers((1L << cluster.nodes.size()) - 1);
    }

    // ---- background tasks that lessons pause, to show them in a later step

    void deliverHints(boolean on) {
        running().forEach(node -> node.hints().setPaused(!on));
    }

    void dropHints(int target) {
        running().forEach(node -> node.hints().dropAll(node(target).id));
    }

    void compare(int place) {
        Node node = node(place).node();
        if (node != null) {
            node.antiEntropy().setEnabled(true);
        }
    }

    // ---- conditions for await

    boolean believes(int place, int other, String word) {
        RecordedNodeState state = recorder.stateOf(node(place).index);
        return !state.beliefs().isEmpty()
                && state.beliefs().get(node(other).index).word().equals(word);
    }

    boolean holds(int place, String value) {
        return recorder.holds(node(place).index, value);
    }

    boolean holdAll(String value) {
        return IntStream.rangeClosed(1, owns()).allMatch(place -> holds(place, value));
    }

    /**
     * Whether at least W owners hold a ballot or a proposal, as {@code role} says, that the node at
     * position {@code writer} has written. A cleared proposal does not count.
     */
    boolean quorumHolds(HiddenKey role, int writer) {
        return IntStream.rangeClosed(1, owns())
                        .filter(place -> recorder.holds(node(place).index, role, node(writer).id))
                        .count()
                >= cluster.spec.w();
    }

    /** Whether a message with this label is on its way from the node at this position. */
    boolean sends(int place, String label) {
        return recorder.messagesUnderWay().stream()
                .anyMatch(message ->
                        message.from() == node(place).index && message.label().equals(label));
    }

    boolean hasHints() {
        return cluster.nodes.stream()
                .anyMatch(node -> !recorder.stateOf(node.index).hints().isEmpty());
    }

    boolean comparedUpTo(int level) {
        List<Recording.Comparison> compared = recorder.comparisons();
        return !compared.isEmpty() && compared.getLast().level() == level;
    }

    /** Whether all nodes have become members of the ring. */
    boolean hasGrown() {
        return cluster.members().size() == cluster.nodes.size();
    }
}
