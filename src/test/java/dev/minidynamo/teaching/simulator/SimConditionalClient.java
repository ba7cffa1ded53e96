package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;

import org.jspecify.annotations.Nullable;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes a key with conditions, as the manual recommends: after an unknown outcome, it repeats the
 * write with the same condition at another node. Sometimes it gives up instead, and leaves its
 * proposal to others.
 */
public final class SimConditionalClient {

    /** How long the client waits for an answer; longer than the timeout of its requests. */
    private static final long PATIENCE_MILLIS = 1_500;

    private static final int MAX_PAUSE_MILLIS = 300;
    private static final int MAX_TTL_MILLIS = 2_000;

    /** Is notified of each request that reaches a node, and returns the receiver of its outcome. */
    public interface Observer {
        Consumer<ReadOutcome> beginRead(PlanStep.Request request);

        Consumer<WriteOutcome> beginWrite(
                PlanStep.Request request, @Nullable WriteCondition condition);
    }

    private final SimCluster cluster;
    private final ClientSteps.ConditionalClient step;
    private final Observer observer;
    private final SimRandom random;
    private final Key key;
    private int node;
    private int sent;

    /** The request whose answer the client awaits, or null between two requests. */
    private PlanStep.@Nullable Request awaited;

    public SimConditionalClient(
            SimCluster cluster, ClientSteps.ConditionalClient step, Observer observer) {
        this.cluster = cluster;
        this.step = step;
        this.observer = observer;
        this.random = new SimRandom(cluster.plan.seed() * 31 + step.firstId());
        this.key = cluster.keys.get(step.key());
        this.node = step.node();
    }

    // ---- the recipes

    /** Begins a round of the recipe, which is followed by the next one. */
    public void start() {
        switch (step.recipe()) {
            case COUNTER -> increment();
            case LOCK -> write(Verb.PUT, WriteCondition.ABSENT, this::holdLock);
            case BLIND ->
                    write(
                            putOrDelete(),
                            random.nextInt(3) == 0 ? WriteCondition.ABSENT : WriteCondition.PRESENT,
                            _ -> start());
            case RESET -> write(putOrDelete(), null, _ -> increment());
        }
    }

    private Verb putOrDelete() {
        return random.nextInt(3) == 0 ? Verb.DELETE : Verb.PUT;
    }

    private void increment() {
        send(
                Verb.GET,
                this::increment,
                (running, request) ->
                        running.coordinator()
                                .get(
                                        key,
                                        options(running, request),
                                        observer.beginRead(request)
                                                .andThen(outcome ->
                                                        ifAwaited(
                                                                request, () -> replace(outcome)))));
    }

    private void replace(ReadOutcome read) {
        switch (read) {
            case ReadOutcome.Value value ->
                    write(Verb.PUT, WriteCondition.matching(value.cell().version()), _ -> start());
            case ReadOutcome.NotFound _ -> write(Verb.PUT, WriteCondition.ABSENT, _ -> start());
            default -> atAnotherNode(this::increment);
        }
    }

    private void holdLock(Version held) {
        WriteCondition stillHeld = WriteCondition.matching(held);
        afterPause(() -> {
            switch (random.nextInt(6)) {
                case 0 -> start(); // The lock expires.
                case 1, 2 -> write(Verb.DELETE, stillHeld, _ -> start());
                default -> write(Verb.PUT, stillHeld, this::holdLock);
            }
        });
    }

    // ---- requests

    private void write(Verb verb, @Nullable WriteCondition condition, Consumer<Version> written) {
        Runnable retry = random.nextInt(8) == 0 ? () -> {} : () -> write(verb, condition, written);
        Consumer<WriteOutcome> next =
                outcome -> {
                    switch (outcome) {
                        case WriteOutcome.Written done -> written.accept(done.version());
                        case WriteOutcome.ConditionFailed _ -> afterPause(this::start);
                        default -> atAnotherNode(retry);
                    }
                };
        send(
                verb,
                retry,
                (running, request) ->
                        coordinate(
                                running,
                                request,
                                condition,
                                observer.beginWrite(request, condition)
                                        .andThen(outcome ->
                                                ifAwaited(request, () -> next.accept(outcome)))));
    }

    private void coordinate(
            Node running,
            PlanStep.Request request,
            @Nullable WriteCondition condition,
            Consumer<WriteOutcome> done) {
        OperationOptions options = options(running, request);
        ValueToWrite value =
                request.verb() == Verb.DELETE
                        ? null
                        : new ValueToWrite(
                                request.value(), Cell.DEFAULT_CONTENT_TYPE, request.ttlMillis());
        if (condition != null) {
            running.extensions()
                    .conditions()
                    .writeIf(new ConditionalWrite(key, value, condition), options, done);
        } else if (value != null) {
            running.coordinator().put(key, value, options, done);
        } else {
            running.coordinator().delete(key, options, done);
        }
    }

    private static OperationOptions options(Node running, PlanStep.Request request) {
        return SimBulkClient.options(
                request.quorum(running.ring().members().config()), /* strict= */ true);
    }

    private void send(Verb verb, Runnable afterSilence, BiConsumer<Node, PlanStep.Request> ask) {
        long now = cluster.loop.nowMillis();
        if (sent == step.requests() || now >= cluster.plan.activeMillis()) {
            return;
        }
        boolean expires = verb == Verb.PUT && step.recipe() == ClientSteps.Recipe.LOCK;
        PlanStep.Request request =
                new PlanStep.Request(
                        now,
                        step.firstId() + sent++,
                        verb,
                        node,
                        step.key(),
                        /* strict= */ true,
                        /* quorum= */ 0,
                        /* valueBytes= */ 20,
                        expires ? 1 + random.nextInt(MAX_TTL_MILLIS) : 0,
                        /* after= */ 0);
        SimNode target = cluster.nodes.get(node);
        Node running = target.node();
        if (running == null) {
            atAnotherNode(afterSilence);
            return;
        }
        awaited = request;
        cluster.loop.at(
                cluster.loop.nowNanos(), target.process(), () -> ask.accept(running, request));
        cluster.after(PATIENCE_MILLIS, () -> ifAwaited(request, () -> atAnotherNode(afterSilence)));
    }

    private void ifAwaited(PlanStep.Request request, Runnable next) {
        if (request.equals(awaited)) {
            awaited = null;
            cluster.after(1, next);
        }
    }

    private void atAnotherNode(Runnable next) {
        node = (node + 1) % cluster.nodes.size();
        afterPause(next);
    }

    /**
     * Runs {@code next} after a random pause. Half of the pauses are very short, so that the
     * requests of different clients for a key overlap.
     */
    private void afterPause(Runnable next) {
        cluster.after(random.nextInt(random.nextInt(2) == 0 ? 5 : MAX_PAUSE_MILLIS), next);
    }
}
