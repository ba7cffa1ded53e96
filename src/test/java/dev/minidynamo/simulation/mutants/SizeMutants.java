package dev.minidynamo.simulation.mutants;

import dev.minidynamo.simulation.mutants.SiblingMutants.Mutant;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Bugs that show only if copying takes long, or if a limit is reached. */
public final class SizeMutants {

    private static final int UNLIMITED = 1 << 24;

    private SizeMutants() {}

    /** Returns the bugs that lose or hide values of any key. */
    public static List<Mutant> ofAllKeys() {
        return List.of(
                new Mutant(
                        "nodes join while the previous change of the ring is unfinished",
                        JoiningAtAnyTime::new));
    }

    /** Returns the bugs that let a key with siblings outgrow a limit. */
    public static List<Mutant> ofSiblings() {
        return List.of(
                new Mutant(
                        "a context has all entries of the vector",
                        limits(l ->
                                new SiblingLimits(
                                        l.maxValues(),
                                        l.maxBytes(),
                                        l.maxVectorEntries(),
                                        UNLIMITED,
                                        l.maxCachedChains()))),
                new Mutant(
                        "the vector of a key that never rests grows for ever",
                        SizeMutants::neverShortening),
                new Mutant(
                        "hints do not wait for an owner to accept the write", HintingAtOnce::new));
    }

    private static SimNodeFactory limits(UnaryOperator<SiblingLimits> change) {
        return MutantSeams.options(
                o -> PlanQueries.withLimits(o, change.apply(o.coordinator().siblingLimits())));
    }

    /**
     * Builds a node without a limit for the length of version vectors. In addition, the reads for
     * pruning are refused if the key was written within the grace period.
     */
    private static NodeAssembly neverShortening(NodeOptions options, NodeEnvironment environment) {
        UnaryOperator<Reply> unlessBusy =
                reply -> {
                    long rested = environment.clock().wallMillis() - SimNodeOptions.GRACE_MILLIS;
                    boolean busy =
                            reply instanceof Reply.Found(Cell cell)
                                    && cell.version().wallMillis() > rested;
                    return busy ? new Reply.Refused(Reason.OVERLOADED, "") : reply;
                };
        Transport real = environment.remote();
        Transport pruningFails =
                (to, request, priority, timeout, onReply) -> {
                    Consumer<Reply> observing =
                            reply ->
                                    onReply.accept(
                                            priority == Priority.CLIENT
                                                    ? reply
                                                    : unlessBusy.apply(reply));
                    real.send(to, request, priority, timeout, observing);
                };
        return limits(l ->
                        new SiblingLimits(
                                l.maxValues(),
                                l.maxBytes(),
                                UNLIMITED,
                                l.maxContextChars(),
                                l.maxCachedChains()))
                .assembly(options, environment.withRemote(pruningFails));
    }

    private static final class JoiningAtAnyTime extends SimNodeFactory.Production {

        JoiningAtAnyTime(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        public CatchUpManager catchUpManager(
                NodeContext nodeContext,
                WalStore store,
                PurgeHorizon horizon,
                MerkleTree tree,
                HintManager hints) {
            return new AssembledCatchUpManager(nodeContext, store, horizon, tree, hints::all) {
                @Override
                public boolean isRingChanging() {
                    return false;
                }
            };
        }
    }

    /** Its coordinator takes a silent owner for a dead one, and sends any number of hints. */
    private static final class HintingAtOnce extends SimNodeFactory.Production {

        private final NodeOptions unlimited;
        private Transport real;

        HintingAtOnce(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
            SiblingLimits none =
                    new SiblingLimits(UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED, UNLIMITED);
            unlimited = PlanQueries.withLimits(options, none);
        }

        @Override
        public QuorumCoordinator quorumCoordinator(
                NodeContext nodeContext, VersionSource versionSource) {
            real = nodeContext.transport();
            return new SimNodeFactory.Production(unlimited, environment)
                    .quorumCoordinator(nodeContext.withTransport(this::send), versionSource);
        }

        private void send(
                NodeId to,
                Request request,
                Priority priority,
                long timeout,
                Consumer<Reply> onReply) {
            boolean toOwner = MutantCatalog.isClientWrite(request);
            Reply dead = new Reply.Failed(Reply.Failure.UNREACHABLE, "");
            real.send(
                    to,
                    request,
                    priority,
                    toOwner
                            ? Math.min(timeout, unlimited.coordinator().fallbackAfterMillis())
                            : timeout,
                    reply ->
                            onReply.accept(
                                    toOwner && reply instanceof Reply.Failed ? dead : reply));
        }
    }
}
