package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Fact.Outcome;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.RecordedFacts;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster and the clients of a lesson. Methods identify a node by its <i>place</i> in the
 * preference list of the lesson's key. Places 1 to N are the owners, followed by the fallbacks and
 * then by the nodes that have not joined yet.
 *
 * <p>Each request and fault also {@linkplain #expect expects} its usual result. For example, the
 * text of a step with {@code put(1, "soup")} is shown only if that write succeeds through that
 * node.
 */
public class LessonCluster {

    /** Fixed, so that a lesson is the same for everyone. */
    private static final long SEED = 1;

    /** The time before the lesson begins, in which the nodes meet and agree on their ring. */
    private static final long WARM_UP_MILLIS = 6_000;

    /**
     * Nodes that sync at intervals do so as the warm-up ends, which would hide the first unsynced
     * write.
     */
    private static final long AFTER_SYNC_MILLIS = 100;

    /**
     * The default limit for waiting for an event. It is longer than the grace period of simulated
     * tombstones, because a lesson may wait for the removal of a tombstone.
     */
    static final long MAX_WAIT_MILLIS = 90_000;

    /**
     * The time for which the cluster runs after each write of another key, and between two checks
     * in {@link #settle}. It is short, so that waiting adds little time to a recording.
     */
    private static final long SHORT_PAUSE_MILLIS = 3;

    /**
     * How often the background repairs are enabled again at the end of a run, so that they soon run
     * on a node that has restarted.
     */
    private static final long POLL_NANOS = 100_000_000;

    /**
     * The minimum time for which the cluster runs on at the end. In this time, peers notice the
     * last fault and repairs begin.
     */
    private static final long SETTLE_NANOS = 5_000_000_000L;

    final SimCluster cluster;
    final List<Integer> order;
    final SimClusterRecorder recorder;
    final RecordedFacts facts;
    final ClusterActions actions;
    final VisitorActionRunner visitor;
    final long beganNanos;
    private final List<Key> keys;
    private final Map<String, LessonClient> clients = new HashMap<>();
    private final LessonRunOverrides overrides;

    /** The client that sends the script's next request. */
    private LessonClient client;

    /** The facts on which the text of the current step relies. */
    final List<Fact> expected = new ArrayList<>();

    /** The last event before the current step. */
    int stepFrom;

    /** The limit for waiting for an event, which may never happen after a visitor's change. */
    long maxWaitMillis = MAX_WAIT_MILLIS;

    /**
     * Starts the nodes, waits until they have exchanged heartbeats, and writes the keys besides the
     * lesson's key.
     *
     * @param compared the actions whose keys are recorded too, so that two runs can be compared
     */
    LessonCluster(LessonSetup setup, LessonRunOverrides overrides, List<VisitorAction> compared) {
        this.overrides = overrides;
        SimClusterSpec spec = overrides.applyTo(setup.spec());
        keys = setup.keys().stream().map(Key::utf8).toList();
        Key key = keys.getFirst();
        cluster =
                new SimCluster(
                        new SimulationPlan(SEED, spec, List.of()),
                        new LongRetentionNodeFactory(overrides.nodeFactory()));
        order = new ArrayList<>(SimClusterSpec.order(SimCluster.ring(spec.config()), key));
        // The nodes that have not joined the ring yet come last.
        IntStream.range(order.size(), spec.nodes()).forEach(order::add);
        cluster.nodes.forEach(SimNode::joinAll);
        cluster.nodes.forEach(SimNode::boot);
        cluster.loop.runFor(WARM_UP_MILLIS);
        if (overrides.without().contains(OptionalStoreFeature.SYNC)) {
            cluster.loop.runFor(AFTER_SYNC_MILLIS);
        }
        writeOtherKeys(setup.otherKeys());
        recorder =
                new SimClusterRecorder(
                        cluster, VisitorActionRunner.keys(keys, compared), setup.topics());
        switch (setup.detail()) {
            case LOG -> recorder.showLog(order.getFirst());
            case TIMESTAMPS -> recorder.showTimestamps();
            case NONE -> {}
        }
        facts = recorder.facts(overrides.without());
        actions = new ClusterActions(cluster, recorder);
        client = clientNamed(ClientObservations.UNNAMED);
        beganNanos = cluster.loop.nowNanos();
        cluster.setListener(recorder);
        recorder.sample();
        visitor = new VisitorActionRunner(cluster, recorder, actions, overrides);
        visitor.plan();
    }

    private void writeOtherKeys(int count) {
        ValueToWrite value = new ValueToWrite(new byte[1], Cell.DEFAULT_CONTENT_TYPE, 0);
        OperationOptions options = LessonClient.options(cluster.spec.n(), QuorumMode.SLOPPY);
        for (int i = 1; i <= count; i++) {
            Objects.requireNonNull(node(1).node())
                    .coordinator()
                    .put(Key.utf8("dish-" + i), value, options, _ -> {});
            cluster.loop.runFor(SHORT_PAUSE_MILLIS);
        }
    }

    final SimNode node(int place) {
        return cluster.nodes.get(index(place));
    }

    final int index(int place) {
        return order.get(place - 1);
    }

    private Stream<Node> running() {
        return cluster.nodes.stream().map(SimNode::node).filter(Objects::nonNull);
    }

    int n() {
        return cluster.spec.n();
    }

    int r() {
        return cluster.spec.r();
    }

    int w() {
        return cluster.spec.w();
    }

    boolean quorumsOverlap() {
        return r() + w() > n();
    }

    // ---- facts

    /**
     * Begins to state facts on which the text of the current step relies. A later fact about the
     * same subject, such as the copy of one node, replaces an earlier one.
     */
    Expectation expect() {
        return new Expectation(
                this,
                fact -> {
                    if (fact instanceof Fact.State state) {
                        Fact.State subject = facts.actual(state, 0);
                        expected.removeIf(earlier ->
                                earlier instanceof Fact.State other
                                        && facts.actual(other, 0).equals(subject));
                    }
                    expected.add(fact);
                });
    }

    /** Like {@link #expect}, for facts that the script only waits for. */
    Expectation until() {
        return new Expectation(this, _ -> {});
    }

    // ---- time

    void run(long millis) {
        runUntil(cluster.loop.nowNanos() + millis * Clock.NANOS_PER_MILLI);
    }

    final void runUntil(long nanos) {
        recorder.sample();
        while (cluster.loop.runNextUntil(nanos)) {
            recorder.sample();
        }
        recorder.sample();
    }

    void await(List<Fact> wanted) {
        await(
                () -> wanted.stream().allMatch(f -> facts.holds(f, stepFrom, recorder.lastEvent())),
                maxWaitMillis);
    }

    /** Runs until the condition holds, or the time is over. */
    void await(BooleanSupplier reached, long millis) {
        long end = cluster.loop.nowNanos() + millis * Clock.NANOS_PER_MILLI;
        recorder.sample();
        while (!reached.getAsBoolean() && cluster.loop.runNextUntil(end)) {
            recorder.sample();
        }
    }

    /**
     * Runs until all recorded messages have arrived and no client waits, or until the maximum time
     * is over.
     */
    void settle() {
        awaitAnswers();
        long end = cluster.loop.nowNanos() + maxWaitMillis * Clock.NANOS_PER_MILLI;
        do {
            run(SHORT_PAUSE_MILLIS);
        } while (!recorder.isQuiet() && cluster.loop.nowNanos() < end);
    }

    /** Runs until the coordinators have sent all answers, or the clients have given up. */
    void awaitAnswers() {
        await(() -> !recorder.isClientWaiting(), MAX_WAIT_MILLIS);
    }

    /** Runs for three seconds, in which the nodes notice failures. */
    public void wait3Seconds() {
        run(3_000);
        showTime();
    }

    private void showTime() {
        recorder.addRemark("a few seconds have passed");
        recorder.sample();
    }

    /** Runs with hint delivery and anti-entropy, which the lesson may have paused. */
    void repairUntil(long nanos) {
        while (cluster.loop.nowNanos() < nanos) {
            deliverHints(true);
            running().forEach(node -> node.antiEntropy().setEnabled(true));
            runUntil(Math.min(nanos, cluster.loop.nowNanos() + POLL_NANOS));
        }
    }

    /**
     * Lets the nodes repair their copies for some seconds. This includes all further actions of the
     * visitor, and their effects.
     */
    void runToEnd() {
        long lastAction = beganNanos + overrides.endMillis() * Clock.NANOS_PER_MILLI;
        long end = Math.max(lastAction, cluster.loop.nowNanos() + SETTLE_NANOS);
        repairUntil(end);
        while (!actions.hasDesiredMembers() && cluster.loop.nowNanos() < end + SETTLE_NANOS) {
            repairUntil(cluster.loop.nowNanos() + POLL_NANOS);
        }
        actions.explainPendingRingChange();
        showTime();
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
        return clients.computeIfAbsent(
                name,
                _ ->
                        new LessonClient(
                                name, cluster, recorder, keys.getFirst(), /* ofVisitor= */ false));
    }

    /** Writes a value, and waits until all messages about it have arrived. */
    public void put(int at, String value) {
        put(at, value, Outcome.SUCCESS);
    }

    void put(int at, String value, Outcome outcome) {
        beginPut(at, value);
        expect().writeEnds(client.name, at, value, outcome);
        settle();
    }

    /** Sends a write, and neither waits for its answer nor expects one. */
    void beginPut(int at, String value) {
        client.put(coordinator(at), value, LessonClient.options(w(), QuorumMode.SLOPPY));
    }

    /**
     * Writes a value in strict mode: only owners count, and its version is higher than all earlier
     * ones, even if clocks are wrong.
     */
    void putStrictly(int at, String value, int quorum, Outcome outcome) {
        client.put(
                coordinator(at), value, LessonClient.options(quorum, overrides.mode(true, true)));
        expect().writeEnds(client.name, at, value, outcome);
        settle();
    }

    /** Writes a value that replaces all siblings that the client's last read has found. */
    void replaceWhatWasRead(int at, String value) {
        client.replaceWhatWasRead(coordinator(at), value, QuorumMode.SLOPPY);
        expect().writeEnds(client.name, at, value, Outcome.SUCCESS);
        settle();
    }

    /** Returns the values that the client's last successful read has found. */
    List<String> valuesRead() {
        return client.valuesRead();
    }

    /**
     * Sends a write whose condition is the version of the last read, and neither waits for its
     * answer nor expects one.
     */
    void beginPutIfUnchanged(int at, String value) {
        client.putIfUnchanged(coordinator(at), value);
    }

    /** Writes the second key of the lesson, if it has no value. */
    void putSecondKeyIfAbsent(int at, String value, Outcome outcome) {
        new LessonClient(client.name, cluster, recorder, keys.get(1), /* ofVisitor= */ false)
                .putIfUnchanged(coordinator(at), value);
        expect().that(
                        new Fact.Answer(
                                client.name, index(at), 1, true, outcome, HeldValue.of(value)));
        settle();
    }

    void delete(int at) {
        client.delete(coordinator(at), QuorumMode.SLOPPY);
        expect().that(answer(at, true, Outcome.SUCCESS, HeldValue.TOMBSTONE));
        settle();
    }

    /** Reads the key, and waits until all messages about it have arrived. */
    void get(int at, String... values) {
        getUntilAnswered(at, values);
        settle();
    }

    /** Reads the key, and waits only until the coordinator sends its answer. */
    void getUntilAnswered(int at, String... values) {
        client.get(coordinator(at), QuorumMode.SLOPPY);
        expect().that(answer(at, false, Outcome.SUCCESS, HeldValue.of(values)));
        awaitAnswers();
    }

    void getRefused(int at) {
        client.get(coordinator(at), QuorumMode.SLOPPY);
        expect().that(answer(at, false, Outcome.REFUSAL, HeldValue.NOTHING));
        settle();
    }

    void getStrictly(int at, String value) {
        client.get(coordinator(at), QuorumMode.STRICT);
        expect().that(answer(at, false, Outcome.SUCCESS, HeldValue.of(value)));
        settle();
    }

    /** Reads the key with {@code r=1}. */
    void getOneCopy(int at, String value) {
        client.getOneCopy(coordinator(at));
        expect().that(answer(at, false, Outcome.SUCCESS, HeldValue.of(value)));
        settle();
    }

    private Fact.Answer answer(int at, boolean write, Outcome outcome, HeldValue value) {
        return new Fact.Answer(client.name, index(at), 0, write, outcome, value);
    }

    /**
     * Returns the node at this place. If it is down, returns the next running node, as a client
     * would choose another one.
     */
    private SimNode coordinator(int place) {
        return IntStream.range(0, order.size())
                .mapToObj(i -> node(1 + (place - 1 + i) % order.size()))
                .filter(node -> node.node() != null)
                .findFirst()
                .orElse(node(place));
    }

    // ---- faults

    public void kill(int place) {
        actions.kill(node(place));
        expect().down(place).await();
    }

    void start(int place) {
        actions.start(node(place));
        expect().up(place).await();
    }

    void pause(int place) {
        actions.pause(node(place));
        expect().are(RecordedCondition.PAUSED, place).await();
    }

    void resume(int place) {
        actions.resume(node(place));
        expect().up(place).await();
    }

    /** Cuts or mends the links between a node and all other nodes. */
    void cut(int place, boolean cut) {
        for (int other = 1; other <= order.size(); other++) {
            if (other != place) {
                cut(place, other, cut);
            }
        }
    }

    public void cut(int place, int other, boolean cut) {
        actions.changeLink(cut ? Fact.Verb.CUT : Fact.Verb.MEND, node(place), node(other));
        expect().link(place, other, cut);
    }

    void slow(int from, int to, long millis) {
        cluster.network.links().slow(index(from), index(to), millis);
    }

    /** Sets how far the clock of a node is ahead. */
    void setClock(int place, long aheadMillis) {
        if (aheadMillis == 0) {
            actions.correctClock(node(place));
        } else {
            node(place).clock.correct();
            actions.skewClock(node(place), aheadMillis);
        }
        expect().clockAhead(place, aheadMillis);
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
}
