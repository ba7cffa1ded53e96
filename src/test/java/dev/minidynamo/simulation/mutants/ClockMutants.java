package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantSeams.assembly;
import static dev.minidynamo.simulation.mutants.MutantSeams.coordinatedBy;
import static dev.minidynamo.simulation.mutants.MutantSeams.options;
import static dev.minidynamo.simulation.mutants.MutantSeams.replies;
import static dev.minidynamo.simulation.mutants.MutantSeams.sending;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.version.HybridLogicalClock;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.FeatureDisablingNodeFactory;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Bugs of clocks, of the admission of messages and of the view of peers. */
final class ClockMutants {

    /**
     * Builds nodes without a horizon. The mutants that accept late messages need such nodes too,
     * because the horizon would reject the values in those messages and hide the bug.
     */
    private static final SimNodeFactory WITHOUT_HORIZON =
            new FeatureDisablingNodeFactory(Set.of()).withoutHorizon();

    private ClockMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "the hybrid clock begins anew at each restart",
                        assembly(ForgetfulClock::new)));
        all.add(new Mutant("any timestamp is accepted", options(ClockMutants::withEndlessDrift)));
        all.add(
                new Mutant(
                        "a value expires by the clock of the node that is asked",
                        coordinatedBy(ExpiringByOwnClock::new),
                        FaultKind.CLOCK_JUMP));
        all.add(
                new Mutant(
                        "a message is taken however old it is",
                        new Admitting(
                                WITHOUT_HORIZON,
                                (real, batch) -> {
                                    var refusal = real.refusal(batch);
                                    return refusal != null
                                                    && refusal.reason()
                                                            == Reply.Reason.STALE_MESSAGE
                                            ? null
                                            : refusal;
                                })));
        all.add(
                new Mutant(
                        "a node with another ring is listened to",
                        new Admitting(
                                WITHOUT_HORIZON,
                                (real, batch) -> {
                                    var refusal = real.refusal(batch);
                                    return refusal != null
                                                    && refusal.reason()
                                                            == Reply.Reason.RING_MISMATCH
                                            ? null
                                            : refusal;
                                }),
                        FaultKind.HOLD));
        all.add(
                new Mutant(
                        "a peer that was down once is never asked again",
                        new GrudgingNodeFactory()));
        all.add(
                new Mutant(
                        "an old backup passes for the last data",
                        replies(MutantSeams::withoutMark)));
        all.add(
                new Mutant(
                        "a folder from before a removal of tombstones keeps its values",
                        WITHOUT_HORIZON));
    }

    private static NodeOptions withEndlessDrift(NodeOptions o) {
        var c = o.coordinator();
        return MutantSeams.with(
                o,
                o.store(),
                o.antiEntropy(),
                new CoordinatorOptions(
                        c.fallbackAfterMillis(),
                        Long.MAX_VALUE >>> 20,
                        c.maxInFlightBytes(),
                        c.youngMillis(),
                        c.maxOperationMillis(),
                        c.siblingLimits(),
                        c.maxLargeReadBytes()));
    }

    private static final class ForgetfulClock extends SimNodeFactory.Production {

        private final NodeEnvironment environment;

        ForgetfulClock(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
            this.environment = environment;
        }

        @Override
        protected HybridLogicalClock hybridClock(WalStore store) {
            return new HybridLogicalClock(environment.clock(), 0);
        }
    }

    private static final class ExpiringByOwnClock extends ForwardingCoordinator {

        ExpiringByOwnClock(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
            real.get(key, options, outcome -> done.accept(judged(outcome)));
        }

        private ReadOutcome judged(ReadOutcome outcome) {
            long now = parts.environment().clock().wallMillis();
            return switch (outcome) {
                case ReadOutcome.Value(Cell.Live cell, ReplicaAnswersReport rounds)
                        when cell.isDeadAt(now) ->
                        new ReadOutcome.NotFound(cell, rounds);
                case ReadOutcome.NotFound(Cell.Live cell, ReplicaAnswersReport rounds)
                        when !cell.isDeadAt(now) ->
                        new ReadOutcome.Value(cell, rounds);
                default -> outcome;
            };
        }
    }

    /** Builds nodes whose decision to accept a batch of requests is replaced by {@code judge}. */
    private record Admitting(SimNodeFactory base, Judge judge) implements SimNodeFactory {

        interface Judge {
            BatchAnswer.Refusal refusal(Admission real, RequestBatch batch);
        }

        @Override
        public NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
            return base.assembly(options, environment);
        }

        @Override
        public Admission admission(Node node, ClusterConfig config) {
            Admission real = base.admission(node, config);
            return batch -> judge.refusal(real, batch);
        }
    }

    private static final class GrudgingNodeFactory implements SimNodeFactory {

        @Override
        public NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
            Map<NodeId, Boolean> down = new TreeMap<>();
            return sending((real, to, request, priority, timeout, onReply) ->
                            real.send(
                                    to,
                                    down.containsKey(to) ? new Request.Ping(0) : request,
                                    priority,
                                    timeout,
                                    reply -> {
                                        boolean lost =
                                                reply instanceof Reply.Failed
                                                        || down.containsKey(to);
                                        if (lost) {
                                            down.put(to, true);
                                        }
                                        onReply.accept(
                                                lost
                                                        ? new Reply.Failed(
                                                                Reply.Failure.UNREACHABLE, "mutant")
                                                        : reply);
                                    }))
                    .assembly(options, environment);
        }
    }
}
