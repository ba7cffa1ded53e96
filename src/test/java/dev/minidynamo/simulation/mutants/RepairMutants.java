package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantCatalog.onReplySoon;
import static dev.minidynamo.simulation.mutants.MutantSeams.assembly;
import static dev.minidynamo.simulation.mutants.MutantSeams.options;
import static dev.minidynamo.simulation.mutants.MutantSeams.replies;
import static dev.minidynamo.simulation.mutants.MutantSeams.requests;
import static dev.minidynamo.simulation.mutants.MutantSeams.sending;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.generator.EarlyRemovalPlanGenerator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Bugs of anti-entropy and of the reaping of tombstones. */
final class RepairMutants {

    private RepairMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(new Mutant("the wrong half of the hash tree is compared", new WrongHalf()));
        all.add(
                new Mutant(
                        "the list of a leaf comes back empty",
                        replies((request, reply) ->
                                reply instanceof Reply.LeafEntries
                                        ? new Reply.LeafEntries(List.of())
                                        : reply)));
        all.add(
                new Mutant(
                        "cells that were asked for are left out",
                        replies((request, reply) ->
                                reply instanceof Reply.Cells
                                        ? new Reply.Cells(List.of())
                                        : reply)));
        all.add(new Mutant("anti-entropy ignores who owns a key", assembly(EveryoneOwnsAll::new)));
        all.add(
                new Mutant(
                        "a node without data claims to be synchronised",
                        assembly(AlwaysSynchronised::new)));
        all.add(
                new Mutant(
                        "a gained partition is served at once",
                        assembly(ServingWhatItGained::new)));
        all.add(
                new Mutant(
                        "a gained partition counts as whole at the peers",
                        replies((request, reply) -> withoutMarksOfGain(reply))));
        all.add(
                new Mutant(
                        "a copy is given up before its owners have it",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (request instanceof Request.Write w
                                    && w.cause() == Cause.ANTI_ENTROPY) {
                                onReplySoon(real, to, reply -> onReply.accept(new Reply.Written()));
                            } else {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
        all.add(new Mutant("a tombstone is reaped early", options(o -> withAges(o, 2_000, 2_000))));
        all.add(
                new Mutant(
                        "the minimum age of a tombstone is too short",
                        options(o -> withAges(o, 2_000, o.antiEntropy().graceMillis())),
                        plan -> plan.seed() >= EarlyRemovalPlanGenerator.FIRST_SEED));
        all.add(
                new Mutant(
                        "a tombstone is reaped though not all owners hold it",
                        replies((request, reply) ->
                                request instanceof Request.ConfirmTombstones c
                                        ? new Reply.Confirmed(
                                                c.tombstones().stream().map(t -> true).toList())
                                        : reply)));
        all.add(
                new Mutant(
                        "a node never confirms a tombstone",
                        replies((request, reply) ->
                                request instanceof Request.ConfirmTombstones c
                                        ? new Reply.Confirmed(
                                                c.tombstones().stream().map(t -> false).toList())
                                        : reply)));
        all.add(
                new Mutant(
                        "only the leader forgets a tombstone",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (request instanceof Request.ReapTombstones) {
                                onReplySoon(real, to, reply -> onReply.accept(new Reply.Done()));
                            } else {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
        all.add(
                new Mutant(
                        "a delete that is handed over is stamped anew",
                        requests(RepairMutants::stampedAnew)));
        all.add(
                new Mutant(
                        "what anti-entropy brings is deleted", requests(RepairMutants::deleted)));
        all.add(
                new Mutant(
                        "tombstones are passed over by anti-entropy",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            boolean pushed =
                                    request instanceof Request.Write w
                                            && w.cause() == Cause.ANTI_ENTROPY
                                            && w.cell() instanceof Cell.Tombstone;
                            if (pushed) {
                                onReplySoon(real, to, onReply);
                            } else {
                                real.send(
                                        to,
                                        request,
                                        priority,
                                        timeout,
                                        reply -> onReply.accept(withoutTombstones(reply)));
                            }
                        })));
    }

    private static Request stampedAnew(Request request) {
        return request instanceof Request.Write w
                        && w.cause() == Cause.HINT
                        && w.cell() instanceof Cell.Tombstone
                ? new Request.Write(w.key(), tombstoneAfter(w.cell()), w.cause(), w.hintFor())
                : request;
    }

    private static Request deleted(Request request) {
        return request instanceof Request.Write w
                        && w.cause() == Cause.ANTI_ENTROPY
                        && w.cell() instanceof Cell.Live
                ? new Request.Write(w.key(), tombstoneAfter(w.cell()), w.cause(), w.hintFor())
                : request;
    }

    private static Cell tombstoneAfter(Cell cell) {
        Version v = cell.version();
        return new Cell.Tombstone(new Version(v.timestamp() + 1, v.writer(), v.incarnation()));
    }

    private static Reply withoutTombstones(Reply reply) {
        return reply instanceof Reply.Cells(List<Reply.KeyCell> cells)
                ? new Reply.Cells(
                        cells.stream().filter(c -> c.cell() instanceof Cell.Live).toList())
                : reply;
    }

    private static Reply withoutMarksOfGain(Reply reply) {
        return reply instanceof Reply.LeafEntries(List<Reply.LeafEntry> entries)
                ? new Reply.LeafEntries(
                        entries.stream().filter(e -> e.hash() != 0 || e.timestamp() == 0).toList())
                : reply;
    }

    private static final class ServingWhatItGained extends SimNodeFactory.Production {

        ServingWhatItGained(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        protected Function<Key, ReadEligibility> readEligibilityOfKeys(CatchUpManager catchUp) {
            return key -> catchUp.readEligibility();
        }
    }

    private static NodeOptions withAges(
            NodeOptions o, long minTombstoneAgeMillis, long graceMillis) {
        return MutantSeams.with(
                o,
                o.store(),
                o.antiEntropy().withTombstoneAges(minTombstoneAgeMillis, graceMillis),
                o.coordinator());
    }

    private static final class EveryoneOwnsAll extends SimNodeFactory.Production {

        EveryoneOwnsAll(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        public MerkleTree merkleTree(Ring ring, WalStore store) {
            return super.merkleTree(ownedByAll(), store);
        }

        @Override
        public CatchUpManager catchUpManager(
                NodeContext nodeContext,
                WalStore store,
                PurgeHorizon horizon,
                MerkleTree tree,
                HintManager hints) {
            NodeContext owningAll =
                    nodeContext(
                            ownedByAll(), nodeContext.transport(), nodeContext.failureDetector());
            return super.catchUpManager(owningAll, store, horizon, tree, hints);
        }

        private Ring ownedByAll() {
            ClusterConfig c = options.cluster();
            return SimCluster.ring(
                    new ClusterConfig(
                            c.cluster(), c.nodes(), c.vnodes(), c.nodes().size(), c.r(), c.w()));
        }
    }

    /**
     * A node that always considers itself caught up. It also ignores the heartbeats by which peers
     * tell it that it once had more data.
     */
    private static final class AlwaysSynchronised extends SimNodeFactory.Production {

        AlwaysSynchronised(NodeOptions options, NodeEnvironment environment) {
            super(
                    options,
                    environment.withRemote((to, request, priority, timeout, onReply) ->
                            environment
                                    .remote()
                                    .send(
                                            to,
                                            request,
                                            priority,
                                            timeout,
                                            reply ->
                                                    onReply.accept(
                                                            MutantSeams.withoutMark(
                                                                    request, reply)))));
        }

        @Override
        public CatchUpManager catchUpManager(
                NodeContext nodeContext,
                WalStore store,
                PurgeHorizon horizon,
                MerkleTree tree,
                HintManager hints) {
            store.files().clock().setSynchronised(true, () -> {});
            environment.scheduler().execute(() -> {});
            return super.catchUpManager(nodeContext, store, horizon, tree, hints);
        }
    }

    /**
     * Confuses the two halves of a partition's leaves, and so looks for differences in the wrong
     * half.
     */
    private static final class WrongHalf implements SimNodeFactory {

        private static final int LEAF_LEVEL = 3;
        private static final int HALF = 2;

        @Override
        public NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
            RequestHandler[] own = {null};
            Transport real = environment.remote();
            Transport wrong =
                    (to, request, priority, timeout, onReply) -> {
                        if (!(request instanceof Request.TreeHashes h) || h.level() != LEAF_LEVEL) {
                            real.send(to, request, priority, timeout, onReply);
                            return;
                        }
                        Request other = otherHalf(h);
                        Consumer<Reply> compare =
                                theirs -> {
                                    Reply[] ours = {null, null};
                                    own[0].handle(to, other, reply -> ours[0] = reply);
                                    own[0].handle(to, h, reply -> ours[1] = reply);
                                    onReply.accept(moved(theirs, ours[0], ours[1]));
                                };
                        real.send(to, other, priority, timeout, compare);
                    };
            return new SimNodeFactory.Production(options, environment.withRemote(wrong)) {
                @Override
                protected void onAssembled(Node node) {
                    node.intercept(answering -> own[0] = answering);
                }
            };
        }

        private static Request otherHalf(Request.TreeHashes h) {
            return new Request.TreeHashes(
                    h.level(), h.indexes().stream().map(i -> i ^ HALF).toList());
        }

        private static Reply moved(Reply theirs, Reply ours, Reply truth) {
            if (!(theirs instanceof Reply.Hashes(List<Long> t)
                    && ours instanceof Reply.Hashes(List<Long> o)
                    && truth instanceof Reply.Hashes(List<Long> own))) {
                return theirs;
            }
            List<Long> shown = new ArrayList<>();
            for (int i = 0; i < own.size(); i++) {
                shown.add(t.get(i).equals(o.get(i)) ? own.get(i) : own.get(i) + 1);
            }
            return new Reply.Hashes(shown);
        }
    }
}
