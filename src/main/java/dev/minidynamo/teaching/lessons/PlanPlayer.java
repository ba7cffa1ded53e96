package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.PlanRunner;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClients;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Plays a plan for a visitor, and returns its recording. Clients send requests during faults; then
 * all faults end, and the copies must become equal.
 */
public final class PlanPlayer implements SimClients.Invoker {

    /**
     * The timeout of a request. It is short, so that requests fail during a fault instead of
     * outlasting it.
     */
    private static final long TIMEOUT_MILLIS = 1_000;

    /**
     * The maximum time for which the run continues after the faults have ended. It ends a run whose
     * copies never become equal, for example because a visitor's rule is wrong.
     */
    private static final long MAX_AFTERMATH_MILLIS = 90_000;

    private final SimCluster cluster;
    private final PlanRecorder recorder;
    private final SimClients clients;
    private final PlanRunner runner;
    private final Set<Integer> unanswered = new HashSet<>();
    private final long leastMillis;

    /**
     * The siblings that the client of each node has read last. They are the context of its next
     * write.
     */
    private final Map<Integer, Siblings> read = new HashMap<>();

    public PlanPlayer(SimulationPlan plan, LessonRunOverrides overrides) {
        this(plan, SimClusterSpec.key(0), overrides, overrides.nodeFactory());
    }

    /**
     * @param first the plan's first key
     */
    public PlanPlayer(
            SimulationPlan plan, Key first, LessonRunOverrides overrides, SimNodeFactory nodes) {
        cluster =
                new SimCluster(
                        new SimulationPlan(
                                plan.seed(), overrides.applyTo(plan.spec()), plan.steps()),
                        nodes);
        cluster.nodes.forEach(SimNode::joinAll);
        cluster.keys.set(0, first);
        recorder =
                new PlanRecorder(
                        cluster, VisitorActionRunner.keys(cluster.keys, overrides.actions())) {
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
        runner = new PlanRunner(cluster, step -> clients.submit((PlanStep.Request) step));
        cluster.setListener(recorder);
        leastMillis = overrides.isEmpty() ? 0 : overrides.endMillis();
        new VisitorActionRunner(cluster, recorder, new ClusterActions(cluster, recorder), overrides)
                .plan();
    }

    public Recording record() {
        runner.boot();
        runner.playSteps(() -> {});
        clients.abandonAll();
        runner.heal();
        long limitMillis = Math.max(MAX_AFTERMATH_MILLIS, leastMillis - cluster.loop.nowMillis());
        runner.runFor(PlanRunner.POLL_MILLIS);
        runner.runUntil(
                () -> cluster.loop.nowMillis() >= leastMillis && isHealthy(),
                limitMillis - PlanRunner.POLL_MILLIS);
        return recorder.finish(
                isHealthy() ? "All copies are the same again." : "Some copies still differ.");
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
        Consumer<WriteOutcome> wrote =
                outcome -> {
                    recorder.wrote(request.id(), outcome);
                    ended(request);
                };
        recorder.requested(request, key, /* hasCondition= */ false);
        switch (request.verb()) {
            case PUT -> {
                ValueToWrite value =
                        new ValueToWrite(
                                request.value(), Cell.DEFAULT_CONTENT_TYPE, request.ttlMillis());
                coordinator.put(key, value, options, wrote);
            }
            case DELETE -> coordinator.delete(key, options, wrote);
            case GET -> coordinator.get(key, options, outcome -> found(request, outcome));
        }
    }

    private void found(PlanStep.Request request, ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Several several) {
            read.put(request.node(), several.held().context());
        }
        recorder.read(request.id(), outcome);
        ended(request);
    }

    private void ended(PlanStep.Request request) {
        unanswered.remove(request.id());
        cluster.loop.at(cluster.loop.nowNanos(), () -> clients.ended(request.id()));
    }
}
