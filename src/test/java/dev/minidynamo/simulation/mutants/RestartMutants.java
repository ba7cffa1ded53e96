package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantCatalog.onReplySoon;
import static dev.minidynamo.simulation.mutants.MutantSeams.assembly;
import static dev.minidynamo.simulation.mutants.MutantSeams.coordinatedBy;
import static dev.minidynamo.simulation.mutants.MutantSeams.sending;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.state.RingFile;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Bugs that show when nodes restart with another {@code nodes.json}, or while they are cut off. */
final class RestartMutants {

    private RestartMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "r and w that change in nodes.json have no effect",
                        RestartMutants::withOldQuorums,
                        PlanQueries::changesCopies));
        all.add(
                new Mutant(
                        "nodes.json says whether a write is strict, whatever the ring's n",
                        coordinatedBy(JudgingByTheFile::new),
                        PlanQueries::changesCopies));
        all.add(
                new Mutant(
                        "new owners of a partition do not wait for its former ones",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (priority == Priority.ANTI_ENTROPY
                                    && request instanceof Request.ShareRing(Membership now)) {
                                Reply nothingLeft = new Reply.SharedRing(now, 0, 0, 0);
                                onReplySoon(real, to, _ -> onReply.accept(nothingLeft));
                            } else {
                                real.send(
                                        to,
                                        request,
                                        priority,
                                        timeout,
                                        reply -> onReply.accept(withoutFormerCopies(reply)));
                            }
                        }),
                        PlanQueries::changesCopies));
        all.add(
                new Mutant(
                        "a node that reaches nobody when it starts counts from then on",
                        assembly(CountingWhenCutOff::new),
                        RestartMutants::startsCutOff));
    }

    /**
     * Removes the real entries from a former owner's reply about leaves of the Merkle tree. Only
     * the entries without a hash remain, by which a former owner marks its leaves.
     */
    private static Reply withoutFormerCopies(Reply reply) {
        if (reply instanceof Reply.LeafEntries(var entries)) {
            var marks = entries.stream().filter(entry -> entry.hash() == 0).toList();
            return marks.isEmpty() ? reply : new Reply.LeafEntries(marks);
        }
        return reply;
    }

    private static boolean startsCutOff(SimulationPlan plan) {
        return PlanQueries.has(plan, FaultKind.OLD_BACKUP)
                && PlanQueries.has(plan, FaultKind.ISOLATE);
    }

    /** A node that takes r and w from its file {@code ring}, if it has one. */
    private static NodeAssembly withOldQuorums(NodeOptions o, NodeEnvironment environment) {
        Membership known = ring(environment);
        ClusterConfig cluster =
                known == null ? o.cluster() : o.cluster().withQuorumsOf(known.config());
        return new SimNodeFactory.Production(
                new NodeOptions(
                        o.self(),
                        cluster,
                        o.store(),
                        o.hints(),
                        o.antiEntropy(),
                        o.coordinator(),
                        o.membership()),
                environment);
    }

    private static Membership ring(NodeEnvironment environment) {
        try (DiskFile file = environment.disk().open(RingFile.NAME)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return RingFile.decode(bytes.array());
        } catch (IOException none) {
            return null;
        }
    }

    private static final class JudgingByTheFile extends ForwardingCoordinator {

        JudgingByTheFile(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void put(
                Key key,
                ValueToWrite value,
                OperationOptions options,
                Consumer<WriteOutcome> done) {
            boolean strict = WriteMutants.isStrict(options, parts.options().cluster());
            real.put(
                    key,
                    value,
                    options,
                    outcome -> done.accept(WriteMutants.called(strict, outcome)));
        }
    }

    private static final class CountingWhenCutOff extends SimNodeFactory.Production {

        private boolean counts;

        CountingWhenCutOff(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        protected Function<Key, ReadEligibility> readEligibilityOfKeys(CatchUpManager catchUp) {
            return key -> {
                counts |= catchUp.readEligibility() == ReadEligibility.CUT_OFF;
                return counts ? ReadEligibility.YES : catchUp.readEligibility(key);
            };
        }
    }
}
