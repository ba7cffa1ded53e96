package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * P18: contending requests are served in order. After the healing, up to three members keep writing
 * one key, and the last of them is further away. Each write may be overtaken only a few times. It
 * has to succeed, except that the outcome of the writes that meet first may be unknown.
 */
public final class StarvationChecker {

    private static final int FIRST_ID = PlanStep.Request.SERVED - 1_000;
    private static final int WRITES = 12;

    /**
     * How many other writes may overtake a write. Each rival may have one turn, and one more while
     * the request for a turn is on its way.
     */
    private static final int MAX_OVERTAKING_WRITES = 6;

    private final SimCluster cluster;
    private final ClientHistoryChecker history;
    private final int key;
    private final Set<SimNode> withEndedWrite = new HashSet<>();
    private int begun;
    private int written;

    public StarvationChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.history = monitor.history();
        this.key = cluster.spec.keys() - 1;
    }

    /**
     * Lets up to three members contend for one key, and checks that each gets its turn. Does
     * nothing unless the plan has conditional writes, and its last ring still allows them.
     */
    public void check(LongConsumer runFor) {
        List<SimNode> writers = cluster.members().stream().limit(3).toList();
        ClusterConfig config = writers.getFirst().node().ring().members().config();
        if (cluster.plan.steps().stream().noneMatch(ClientSteps.ConditionalClient.class::isInstance)
                || config.r() + config.w() <= config.n()) {
            return;
        }
        cluster.members()
                .forEach(other ->
                        cluster.network.links().slow(writers.getLast().index, other.index, 2));
        writers.forEach(node -> keepWriting(node, config));
        runFor.accept(3_000);
        cluster.network.links().heal();
        InvariantViolation.check(
                written == WRITES,
                "P18",
                () -> "only " + written + " contending writes have ended");
        for (SimNode node : writers) {
            InvariantViolation.check(
                    node.node().extensions().conditions().busyKeys() == 0,
                    "I11",
                    () -> node.id + " keeps the queue of an idle key");
        }
    }

    private void keepWriting(SimNode node, ClusterConfig config) {
        PlanStep.Request request =
                new PlanStep.Request(
                        cluster.loop.nowMillis(),
                        FIRST_ID + begun++,
                        PlanStep.Verb.PUT,
                        node.index,
                        key,
                        true,
                        0,
                        20,
                        0,
                        0);
        ConditionalWrite write =
                new ConditionalWrite(
                        cluster.keys.get(key),
                        new ValueToWrite(request.value(), Cell.DEFAULT_CONTENT_TYPE, 0),
                        _ -> true);
        // With N=1, the owner needs no messages, so it writes many times before the request of a
        // rival arrives.
        int maxOvertaking = config.n() == 1 ? WRITES : MAX_OVERTAKING_WRITES;
        int writtenBefore = written;
        // The nodes take turns only after their writes have collided. The node that wins the first
        // collision learns of it from a loser, and may have begun its next write by then.
        boolean mayCollide = Set.of(node).containsAll(withEndedWrite);
        Consumer<WriteOutcome> next =
                outcome -> {
                    int overtaking = written - writtenBefore;
                    InvariantViolation.check(
                            (outcome instanceof WriteOutcome.Written
                                            || (mayCollide
                                                    && outcome instanceof WriteOutcome.Unsettled))
                                    && overtaking <= maxOvertaking,
                            "P18",
                            () ->
                                    "a writer at "
                                            + node.id
                                            + " has waited for "
                                            + overtaking
                                            + " writes, and got "
                                            + outcome);
                    written++;
                    withEndedWrite.add(node);
                    if (begun < WRITES) {
                        keepWriting(node, config);
                    }
                };
        cluster.loop.at(
                cluster.loop.nowNanos(),
                node.process(),
                () ->
                        node.node()
                                .extensions()
                                .conditions()
                                .writeIf(
                                        write,
                                        OperationOptions.of(config.w(), QuorumMode.STRICT, 1_000),
                                        history.beginWrite(request, write.condition())
                                                .andThen(next)));
    }
}
