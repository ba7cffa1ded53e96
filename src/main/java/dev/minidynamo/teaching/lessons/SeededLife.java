package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.Mode;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.Value;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.recording.Answer;
import dev.minidynamo.teaching.recording.ClientBook;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.VersionBook;
import dev.minidynamo.teaching.recording.Words;
import dev.minidynamo.teaching.simulator.Clients;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.Scenario;
import dev.minidynamo.teaching.simulator.Shape;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.Step;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import dev.minidynamo.teaching.recording.Recorder;
import dev.minidynamo.teaching.recording.Topic;

/**
 * Records a scenario as the test suite runs it: clients send requests during faults; then all
 * faults end, and the copies must become equal.
 */
public final class SeededLife implements Clients.Invoker {

    private static final long TIMEOUT_MILLIS = 1_000;
    private static final long BOOT_MILLIS = 200;
    private static final long LOOK_MILLIS = 500;
    private static final long LONGEST_AFTERMATH_MILLIS = 90_000;

    private final Scenario scenario;
    private final SimCluster cluster;
    private final Recorder recorder;
    private final Clients clients;
    private final FaultInjector injector;
    private final Set<Integer> unanswered = new HashSet<>();
    private final List<Recording.Step> steps = new ArrayList<>();
    private final long leastMillis;

    /**
     * The siblings that the client of each node has read last. They are the context of its next
     * write.
     */
    private final Map<Integer, Siblings> read = new HashMap<>();

    private @Nullable String chapter;

    public SeededLife(Scenario scenario, Change change) {
        this(scenario, Shape.key(0), change);
    }

    /**
     * @param first the scenario's first key
     */
    public SeededLife(Scenario scenario, Key first, Change change) {
        this.scenario = scenario;
        cluster = new SimCluster(scenario, change.blueprint());
        cluster.keys.set(0, first);
        recorder =
                new Recorder(
                        cluster, Visitor.keys(cluster.keys, change.acts()), Set.of(Topic.DATA)) {
                    @Override
                    public void ready(SimNode node) {
                        clients.nodeReady(node);
                    }

                    @Override
                    public void ended(SimNode node) {
                        clients.nodeEnded(node);
                    }
                };
        clients = new Clients(cluster, this);
        injector = new FaultInjector(cluster);
        cluster.observe(recorder);
        leastMillis = change.isNothing() ? 0 : change.endMillis();
        new Visitor(cluster, recorder, change).plan();
    }

    public Recording record() {
        Shape shape = scenario.shape();
        chapter =
                shape.nodes()
                        + " nodes, N = "
                        + shape.n()
                        + ", R = "
                        + shape.r()
                        + " and W = "
                        + shape.w()
                        + ". Clients write and read.";
        cluster.nodes.forEach(SimNode::boot);
        run(BOOT_MILLIS);
        for (Step step : scenario.steps()) {
            cluster.after(step.atMillis(), () -> take(step));
        }
        run(scenario.activeMillis() + 1);
        clients.giveUp();
        chapter = "All faults have ended. Now all copies must become the same.";
        injector.heal();
        long end = cluster.loop.nowMillis() + LONGEST_AFTERMATH_MILLIS;
        do {
            run(LOOK_MILLIS);
        } while (cluster.loop.nowMillis() < leastMillis
                || (!isWhole() && cluster.loop.nowMillis() < end));
        chapter = isWhole() ? "All copies are the same again." : "Some copies still differ.";
        run(1);
        endStep();
        return recorder.recording(steps);
    }

    /**
     * Whether the ring has the intended members, all of them are up, all owners of each key hold
     * the same version, and no member keeps a hint.
     */
    private boolean isWhole() {
        return cluster.hasWishedRing()
                && cluster.members().stream()
                        .map(member -> recorder.stateOf(member.index))
                        .allMatch(
                                state -> state.condition().equals("up") && state.hints().isEmpty())
                && IntStream.range(0, cluster.keys.size()).allMatch(this::isTheSameEverywhere);
    }

    private boolean isTheSameEverywhere(int key) {
        return cluster.owners(cluster.newestRing(), cluster.keys.get(key)).stream()
                        .map(owner -> recorder.stateOf(owner.index).copies().get(key))
                        .distinct()
                        .count()
                == 1;
    }

    private void run(long millis) {
        long end = cluster.loop.nowNanos() + millis * 1_000_000;
        do {
            recorder.look();
            if (chapter != null) {
                endStep();
                int from = Math.max(0, recorder.lastEvent() - 1);
                steps.add(new Recording.Step(chapter, from, from));
                chapter = null;
            }
        } while (cluster.loop.runNextUntil(end));
    }

    private void endStep() {
        if (!steps.isEmpty()) {
            Recording.Step last = steps.removeLast();
            int to = Math.max(last.from(), recorder.lastEvent() - (chapter == null ? 0 : 1));
            steps.add(new Recording.Step(last.text(), last.from(), to));
        }
    }

    private void take(Step step) {
        switch (step) {
            case Step.Request request -> clients.take(request);
            case Step.Fault fault -> {
                chapter = describe(fault);
                recorder.tell(chapter);
                injector.inject(fault);
            }
            case Step.NewRing change -> {
                chapter = "All nodes restart with a different nodes.json.";
                cluster.restartWith(change);
            }
            case Step.Members wish -> {
                chapter = "Nodes join and leave.";
                cluster.operator.wish(wish.members());
            }
        }
    }

    private static String describe(Step.Fault fault) {
        NodeId node = Shape.id(fault.node());
        NodeId other = Shape.id(fault.other());
        long tenths = (fault.millis() + 50) / 100;
        String time = " for " + tenths / 10 + "." + tenths % 10 + " s";
        return switch (fault.kind()) {
            case KILL -> node + " is killed, and stays down" + time + ".";
            case PAUSE -> node + " is paused" + time + ".";
            case ISOLATE -> node + " cannot reach any other node" + time + ".";
            case CUT -> node + " and " + other + " cannot reach each other" + time + ".";
            case SLOW_LINK -> "Messages from " + node + " to " + other + " are slow" + time + ".";
            case LOSS -> "Some messages get lost" + time + ".";
            case DUPLICATE -> "Some messages arrive twice" + time + ".";
            case SPLIT -> "The network is split" + time + ".";
            case RESTART_STORM -> "All nodes lose power, and start again.";
            default -> {
                String kind = fault.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                yield "A fault at " + node + time + ": " + kind + ".";
            }
        };
    }

    // ---- clients

    @Override
    public void invoke(Step.Request request) {
        SimNode node = cluster.nodes.get(request.node());
        Node running = Objects.requireNonNull(node.node());
        unanswered.add(request.id());
        cluster.loop.at(cluster.loop.nowNanos(), node.life(), () -> ask(running, request));
    }

    @Override
    public boolean isUnanswered(int id) {
        return unanswered.contains(id);
    }

    private void ask(Node node, Step.Request request) {
        QuorumCoordinator coordinator = node.coordinator();
        Key key = cluster.keys.get(request.key());
        Mode mode = request.strict() ? Mode.STRICT : Mode.SLOPPY;
        int quorum = request.quorum(node.ring().members().config());
        OperationOptions how =
                new OperationOptions(quorum, mode, TIMEOUT_MILLIS, read.get(request.node()));
        if (request.verb() == Step.Verb.DELETE || request.ttlMillis() > 0) {
            recorder.book.mayForget(key);
        }
        ClientBook.Request asked = recorder.clientAsks(request.node(), key, words(request, key));
        switch (request.verb()) {
            case PUT -> {
                Value value =
                        new Value(request.value(), Cell.DEFAULT_CONTENT_TYPE, request.ttlMillis());
                coordinator.put(key, value, how, o -> ended(request, asked, Answer.of(o)));
            }
            case DELETE -> coordinator.delete(key, how, o -> ended(request, asked, Answer.of(o)));
            case GET ->
                    coordinator.get(
                            key,
                            how,
                            found -> {
                                if (found instanceof ReadOutcome.Several several) {
                                    read.put(request.node(), several.held().context());
                                }
                                ended(request, asked, Answer.of(key, found));
                            });
        }
    }

    private static Words words(Step.Request request, Key key) {
        String label = VersionBook.numbered(request.id());
        return switch (request.verb()) {
            case PUT -> new Words(Words.WRITE, label, key + " = " + label);
            case DELETE -> new Words(Words.WRITE, "delete", "delete " + key);
            case GET -> new Words(Words.ASK, "?", "what is " + key + "?");
        };
    }

    private void ended(Step.Request request, ClientBook.Request asked, Answer answer) {
        unanswered.remove(request.id());
        recorder.clientHears(asked, answer);
        cluster.loop.at(cluster.loop.nowNanos(), () -> clients.ended(request.id()));
    }
}
