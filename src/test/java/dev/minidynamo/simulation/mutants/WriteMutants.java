package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantCatalog.isClientWrite;
import static dev.minidynamo.simulation.mutants.MutantCatalog.onReplySoon;
import static dev.minidynamo.simulation.mutants.MutantSeams.acknowledgingAtOnce;
import static dev.minidynamo.simulation.mutants.MutantSeams.coordinatedBy;
import static dev.minidynamo.simulation.mutants.MutantSeams.options;
import static dev.minidynamo.simulation.mutants.MutantSeams.replies;
import static dev.minidynamo.simulation.mutants.MutantSeams.requests;
import static dev.minidynamo.simulation.mutants.MutantSeams.sending;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.function.Consumer;

/** Bugs on the way of a write and of a read. */
final class WriteMutants {

    private WriteMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "writes that are still in flight at W are cancelled",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (!isClientWrite(request) || to.value().charAt(1) % 2 == 0) {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
        all.add(
                new Mutant(
                        "a write that failed or was refused counts as acknowledged",
                        replies((request, reply) ->
                                isClientWrite(request)
                                                && (reply instanceof Reply.Failed
                                                        || reply instanceof Reply.Refused)
                                        ? new Reply.Written()
                                        : reply)));
        all.add(
                new Mutant(
                        "a replica acknowledges a write or a hint before it is durable",
                        acknowledgingAtOnce(request -> request instanceof Request.Write)));
        all.add(
                new Mutant(
                        "no request is shed",
                        options(o -> with(o, o.coordinator().fallbackAfterMillis(), 64 << 20)),
                        PlanQueries::overloads));
        all.add(
                new Mutant(
                        "what waits for a slow disk has no bound",
                        options(WriteMutants::withEndlessQueue),
                        PlanQueries::overloads));
        all.add(
                new Mutant(
                        "a strict write is stamped by its coordinator's clock alone",
                        coordinatedBy(AskingNobody::new)));
        all.add(
                new Mutant(
                        "nobody stands in for a silent primary in time",
                        options(o -> with(o, 5_000, o.coordinator().maxInFlightBytes())),
                        PlanQueries::asksTheHealthy));
        all.add(
                new Mutant(
                        "a read asks no more replicas than it needs",
                        askingFew(),
                        PlanQueries::asksTheHealthy));
        all.add(
                new Mutant(
                        "a request that gets no answer never ends",
                        sending((real, to, request, priority, timeout, onReply) ->
                                real.send(
                                        to,
                                        request,
                                        priority,
                                        timeout,
                                        reply -> {
                                            if (!(reply instanceof Reply.Failed)) {
                                                onReply.accept(reply);
                                            }
                                        }))));
        all.add(
                new Mutant(
                        "a strict write that was superseded is stamped again",
                        coordinatedBy(StampingAgain::new)));
        all.add(
                new Mutant(
                        "two cells of one version differ",
                        requests(request ->
                                request instanceof Request.Write write
                                                && write.cause() == Cause.READ_REPAIR
                                                && write.cell() instanceof Cell.Live live
                                        ? new Request.Write(
                                                write.key(), altered(live), write.cause(), null)
                                        : request)));
        all.add(
                new Mutant(
                        "a strict read answers before a quorum holds its value",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            boolean repair =
                                    request instanceof Request.Write w
                                            && w.cause() == Cause.READ_REPAIR;
                            if (repair) {
                                real.send(to, new Request.Ping(0), priority, timeout, p -> {});
                                onReplySoon(real, to, onReply);
                            } else {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
    }

    /** Carries out strict puts as sloppy ones. */
    private static final class AskingNobody extends ForwardingCoordinator {

        AskingNobody(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void put(
                Key key,
                ValueToWrite value,
                OperationOptions options,
                Consumer<WriteOutcome> done) {
            if (isStrict(options, parts.options().cluster())) {
                real.put(
                        key,
                        value,
                        OperationOptions.of(
                                options.quorum(), QuorumMode.SLOPPY, options.timeoutMillis()),
                        outcome -> done.accept(called(true, outcome)));
            } else {
                real.put(key, value, options, done);
            }
        }
    }

    /** Whether a write in strict mode has quorums that overlap in this cluster. */
    static boolean isStrict(OperationOptions options, ClusterConfig cluster) {
        return options.mode() == QuorumMode.STRICT
                && options.quorum() >= cluster.w()
                && options.quorum() + cluster.r() > cluster.n();
    }

    /** Returns the same outcome, but with its flag for strict writes set to {@code strict}. */
    static WriteOutcome called(boolean strict, WriteOutcome outcome) {
        ReplicaAnswersReport rounds =
                new ReplicaAnswersReport(
                        strict, outcome.rounds().asked(), outcome.rounds().stored());
        return switch (outcome) {
            case WriteOutcome.Written o -> new WriteOutcome.Written(o.version(), rounds);
            case WriteOutcome.Rejected o ->
                    new WriteOutcome.Rejected(o.cause(), o.live(), o.needed(), rounds);
            case WriteOutcome.ConditionFailed o ->
                    new WriteOutcome.ConditionFailed(o.current(), rounds);
            case WriteOutcome.Unsettled o ->
                    new WriteOutcome.Unsettled(o.cause(), o.needed(), rounds);
            case WriteOutcome.Conflict o -> new WriteOutcome.Conflict(o.cause(), rounds);
            case WriteOutcome.Indeterminate o ->
                    new WriteOutcome.Indeterminate(
                            o.cause(), o.acks(), o.needed(), o.repeatWith(), rounds);
            case WriteOutcome.DiskFull o ->
                    new WriteOutcome.DiskFull(
                            o.cause(), o.acks(), o.needed(), o.repeatWith(), rounds);
        };
    }

    /**
     * If a newer value has superseded a strict put, stores the put's value again with a higher
     * version. Readers may then see this value, the newer one, and this value again.
     */
    private static final class StampingAgain extends ForwardingCoordinator {

        /**
         * The timeout of the second write. It is short enough that the request still ends within
         * the time that I11 allows.
         */
        private static final long AGAIN_MILLIS = 500;

        StampingAgain(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void put(
                Key key,
                ValueToWrite value,
                OperationOptions options,
                Consumer<WriteOutcome> done) {
            real.put(
                    key,
                    value,
                    options,
                    outcome -> {
                        boolean superseded =
                                outcome.replicas().stream()
                                        .anyMatch(answer -> answer.answer() == Kind.SUPERSEDED);
                        if (options.mode() == QuorumMode.STRICT && superseded) {
                            real.put(
                                    key,
                                    value,
                                    OperationOptions.of(
                                            options.quorum(), options.mode(), AGAIN_MILLIS),
                                    done);
                        } else {
                            done.accept(outcome);
                        }
                    });
        }
    }

    private static NodeOptions withEndlessQueue(NodeOptions o) {
        LogOptions log = o.store().log().withMaxQueueBytes(64 << 20);
        return MutantSeams.with(o, o.store().withLog(log), o.antiEntropy(), o.coordinator());
    }

    private static NodeOptions with(NodeOptions o, long fallbackAfterMillis, long inFlightBytes) {
        var c = o.coordinator();
        return MutantSeams.with(
                o,
                o.store(),
                o.antiEntropy(),
                new CoordinatorOptions(
                        fallbackAfterMillis,
                        c.maxDriftMillis(),
                        inFlightBytes,
                        c.youngMillis(),
                        c.maxOperationMillis(),
                        c.siblingLimits(),
                        c.maxLargeReadBytes()));
    }

    private static SimNodeFactory askingFew() {
        return (options, environment) -> {
            int needed = Math.max(options.cluster().r(), options.cluster().w());
            Transport asking =
                    (to, request, priority, timeout, onReply) -> {
                        if (request instanceof Request.Read read
                                && SimCluster.ring(options.cluster())
                                                .preferenceList(read.key())
                                                .owners()
                                                .indexOf(to)
                                        >= needed) {
                            Reply none = new Reply.Failed(Reply.Failure.UNREACHABLE, "planted");
                            onReplySoon(environment.remote(), to, reply -> onReply.accept(none));
                        } else {
                            environment.remote().send(to, request, priority, timeout, onReply);
                        }
                    };
            return new SimNodeFactory.Production(options, environment.withRemote(asking));
        };
    }

    private static Cell altered(Cell.Live live) {
        byte[] bytes = live.value().clone();
        bytes[bytes.length - 1] ^= 1;
        return new Cell.Live(live.version(), bytes, live.contentType(), live.expiresAtMillis());
    }
}
