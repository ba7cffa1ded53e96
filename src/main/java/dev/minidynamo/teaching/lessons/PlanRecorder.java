package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientHistory;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimClients;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimConditionalClient;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimWaitingClient;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Records a plan as the test suite runs it: clients send requests during faults; then all faults
 * end, and the copies must become equal.
 */
public final class PlanRecorder implements SimClients.Invoker {

    /**
     * The timeout of a request. It is short, so that requests fail during a fault instead of
     * outlasting it.
     */
    private static final long TIMEOUT_MILLIS = 1_000;

    /** The time before the first step of the plan, in which the nodes open their stores. */
    private static final long BOOT_MILLIS = 200;

    /**
     * How often the copies are checked for equality after the faults have ended. With this
     * interval, few checks are needed, and the recording ends soon after the copies are equal.
     */
    private static final long POLL_MILLIS = 500;

    /**
     * The maximum time for which the run continues after the faults have ended. It ends a run whose
     * copies never become equal, for example because a visitor's rule is wrong.
     */
    private static final long MAX_AFTERMATH_MILLIS = 90_000;

    private final SimulationPlan plan;
    private final SimCluster cluster;
    private final SimClusterRecorder recorder;
    private final SimClients clients;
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

    public PlanRecorder(SimulationPlan plan, LessonRunOverrides overrides) {
        this(plan, SimClusterSpec.key(0), overrides, overrides.nodeFactory());
    }

    /**
     * @param first the plan's first key
     */
    public PlanRecorder(
            SimulationPlan plan, Key first, LessonRunOverrides overrides, SimNodeFactory nodes) {
        this.plan = plan;
        cluster =
                new SimCluster(
                        new SimulationPlan(
                                plan.seed(), overrides.applyTo(plan.spec()), plan.steps()),
                        nodes);
        cluster.nodes.forEach(SimNode::joinAll);
        cluster.keys.set(0, first);
        recorder =
                new SimClusterRecorder(
                        cluster,
                        VisitorActionRunner.keys(cluster.keys, overrides.actions()),
                        Set.of(LessonMessageTopic.DATA)) {
                    @Override
                    public void ready(SimNode node) {
                        clients.nodeReady(node);
                    }

                    @Override
                    public void ended(SimNode node) {
                        super.ended(node);
                        clients.nodeEnded(node);
                    }
                };
        clients = new SimClients(cluster, this);
        injector = new FaultInjector(cluster);
        cluster.setListener(recorder);
        leastMillis = overrides.isEmpty() ? 0 : overrides.endMillis();
        new VisitorActionRunner(cluster, recorder, new ClusterActions(cluster, recorder), overrides)
                .plan();
    }

    public Recording record() {
        SimClusterSpec spec = plan.spec();
        chapter =
                spec.nodes()
                        + " nodes, N = "
                        + spec.n()
                        + ", R = "
                        + spec.r()
                        + " and W = "
                        + spec.w()
                        + ". Clients write and read.";
        cluster.nodes.forEach(SimNode::boot);
        run(BOOT_MILLIS);
        for (PlanStep step : plan.steps()) {
            cluster.after(step.atMillis(), () -> perform(step));
        }
        run(plan.activeMillis() + 1);
        clients.abandonAll();
        chapter = "All faults have ended. Now all copies must become the same.";
        injector.heal();
        long end = cluster.loop.nowMillis() + MAX_AFTERMATH_MILLIS;
        do {
            run(POLL_MILLIS);
        } while (cluster.loop.nowMillis() < leastMillis
                || (!isHealthy() && cluster.loop.nowMillis() < end));
        chapter = isHealthy() ? "All copies are the same again." : "Some copies still differ.";
        run(1);
        endStep();
        return recorder.recording(steps);
    }

    /**
     * Whether the ring has the intended members, all of them are up, all owners of each key hold
     * the same version, and no member keeps a hint.
     */
    private boolean isHealthy() {
        return cluster.hasDesiredRing()
                && cluster.members().stream()
                        .map(member -> recorder.stateOf(member.index))
                        .allMatch(state ->
                                state.condition() == RecordedCondition.UP
                                        && state.hints().isEmpty())
                && IntStream.range(0, cluster.keys.size()).allMatch(this::hasConverged);
    }

    private boolean hasConverged(int key) {
        return cluster.owners(cluster.newestRing(), cluster.keys.get(key)).stream()
                        .map(owner -> recorder.stateOf(owner.index).copies().get(key))
                        .distinct()
                        .count()
                == 1;
    }

    private void run(long millis) {
        long end = cluster.loop.nowNanos() + millis * Clock.NANOS_PER_MILLI;
        do {
            recorder.sample();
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

    private void perform(PlanStep step) {
        switch (step) {
            case PlanStep.Request request -> clients.submit(request);
            case PlanStep.Batch batch -> {
                recorder.addRemark(
                        "A client sends a batch to " + SimClusterSpec.id(batch.node()) + ".");
                new SimBulkClient(cluster).send(batch, () -> new BatchListener() {});
            }
            case PlanStep.Listing listing -> {
                recorder.addRemark(
                        "A client lists keys through " + SimClusterSpec.id(listing.node()) + ".");
                new SimBulkClient(cluster).list(listing, (_, _) -> _ -> {});
            }
            case PlanStep.Waiting waiting -> {
                NodeId node = SimClusterSpec.id(waiting.read().node());
                recorder.addRemark("A client waits for changes at " + node + ".");
                new SimWaitingClient(cluster, waiting, new SimWaitingClient.Observer() {}).start();
            }
            case PlanStep.ConditionalClient client -> {
                recorder.addRemark(
                        "A client begins to write "
                                + cluster.keys.get(client.key())
                                + " with conditions.");
                new SimConditionalClient(cluster, client, new ConditionalClientRecorder()).start();
            }
            case PlanStep.Fault fault -> {
                chapter = describe(fault);
                recorder.addRemark(chapter);
                injector.inject(fault);
            }
            case PlanStep.NewRing change -> {
                chapter = "All nodes restart with a different nodes.json.";
                cluster.restartWith(change);
            }
            case PlanStep.Members target -> {
                chapter = "Nodes join and leave.";
                cluster.operator.setDesiredMembers(target.members());
            }
        }
    }

    private static String describe(PlanStep.Fault fault) {
        NodeId node = SimClusterSpec.id(fault.node());
        NodeId other = SimClusterSpec.id(fault.other());
        long tenths = (fault.millis() + 50) / 100;
        String time = " for " + tenths / 10 + "." + tenths % 10 + " s";
        return switch (fault.kind()) {
            case KILL -> node + " is killed, and stays down" + time + ".";
            case PAUSE -> node + " is paused" + time + ".";
            case ISOLATE -> node + " cannot reach any other node" + time + ".";
            case CUT -> node + " and " + other + " cannot reach each other" + time + ".";
            case SLOW_LINK -> "Messages from " + node + " to " + other + " are slow" + time + ".";
            case LOSS -> "Some messages get lost" + time + ".";
            case LOST_TURNS ->
                    "Messages about the turns of conditional writers get lost" + time + ".";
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
    public void invoke(PlanStep.Request request) {
        SimNode node = cluster.nodes.get(request.node());
        Node running = Objects.requireNonNull(node.node());
        unanswered.add(request.id());
        cluster.loop.at(cluster.loop.nowNanos(), node.process(), () -> send(running, request));
    }

    @Override
    public boolean isUnanswered(int id) {
        return unanswered.contains(id);
    }

    private void send(Node node, PlanStep.Request request) {
        QuorumCoordinator coordinator = node.coordinator();
        Key key = cluster.keys.get(request.key());
        QuorumMode mode = request.strict() ? QuorumMode.STRICT : QuorumMode.SLOPPY;
        int quorum = request.quorum(node.ring().members().config());
        OperationOptions options =
                OperationOptions.of(quorum, mode, TIMEOUT_MILLIS)
                        .withContext(read.get(request.node()));
        RecordedClientHistory.Request recorded = begin(request, null);
        switch (request.verb()) {
            case PUT -> {
                ValueToWrite value =
                        new ValueToWrite(
                                request.value(), Cell.DEFAULT_CONTENT_TYPE, request.ttlMillis());
                coordinator.put(
                        key,
                        value,
                        options,
                        o -> ended(request, recorded, RecordedClientResult.of(o)));
            }
            case DELETE ->
                    coordinator.delete(
                            key,
                            options,
                            o -> ended(request, recorded, RecordedClientResult.of(o)));
            case GET ->
                    coordinator.get(
                            key,
                            options,
                            found -> {
                                if (found instanceof ReadOutcome.Several several) {
                                    read.put(request.node(), several.held().context());
                                }
                                ended(request, recorded, RecordedClientResult.of(key, found));
                            });
        }
    }

    private RecordedClientHistory.Request begin(
            PlanStep.Request request, @Nullable WriteCondition condition) {
        Key key = cluster.keys.get(request.key());
        if (request.verb() == PlanStep.Verb.DELETE || request.ttlMillis() > 0) {
            recorder.clientHistory.mayForget(key);
        }
        MessageLabel label = labelOf(request, key);
        return recorder.onClientRequest(
                ClientObservations.UNNAMED,
                request.node(),
                key,
                condition == null ? label : label.withCondition());
    }

    private final class ConditionalClientRecorder implements SimConditionalClient.Observer {
        @Override
        public Consumer<ReadOutcome> beginRead(PlanStep.Request request) {
            RecordedClientHistory.Request recorded = begin(request, null);
            Key key = cluster.keys.get(request.key());
            return outcome -> ended(request, recorded, RecordedClientResult.of(key, outcome));
        }

        @Override
        public Consumer<WriteOutcome> beginWrite(
                PlanStep.Request request, @Nullable WriteCondition condition) {
            RecordedClientHistory.Request recorded = begin(request, condition);
            return outcome -> ended(request, recorded, RecordedClientResult.of(outcome));
        }
    }

    private static MessageLabel labelOf(PlanStep.Request request, Key key) {
        String label = RecordedVersionTable.numbered(request.id());
        return switch (request.verb()) {
            case PUT -> new MessageLabel(MessageLabel.WRITE, label, key + " = " + label);
            case DELETE -> new MessageLabel(MessageLabel.WRITE, "delete", "delete " + key);
            case GET -> new MessageLabel(MessageLabel.ASK, "?", "what is " + key + "?");
        };
    }

    private void ended(
            PlanStep.Request request,
            RecordedClientHistory.Request recorded,
            RecordedClientResult answer) {
        unanswered.remove(request.id());
        recorder.onClientAnswer(recorded, answer);
        cluster.loop.at(cluster.loop.nowNanos(), () -> clients.ended(request.id()));
    }
}
