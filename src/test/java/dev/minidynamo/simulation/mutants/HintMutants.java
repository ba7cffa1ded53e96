package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantCatalog.onReplySoon;
import static dev.minidynamo.simulation.mutants.MutantSeams.assembly;
import static dev.minidynamo.simulation.mutants.MutantSeams.disk;
import static dev.minidynamo.simulation.mutants.MutantSeams.replica;
import static dev.minidynamo.simulation.mutants.MutantSeams.replies;
import static dev.minidynamo.simulation.mutants.MutantSeams.sending;
import static dev.minidynamo.simulation.mutants.MutantSeams.withDisk;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.ForwardingDisk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.io.IOException;
import java.util.List;

final class HintMutants {

    private HintMutants() {}

    private static boolean isHint(Request request) {
        return request instanceof Request.Write write && write.hintFor() != null;
    }

    private static boolean isDelivery(Request request) {
        return request instanceof Request.Write write && write.cause() == Cause.HINT;
    }

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "no hint is kept beside the own copy",
                        replica((parts, from, request, onReply) -> {
                            if (isHint(request) && from.equals(parts.options().self())) {
                                onReply.accept(new Reply.Written());
                            } else {
                                parts.real().handle(from, request, onReply);
                            }
                        })));
        all.add(
                new Mutant(
                        "a fallback keeps a plain copy instead of a hint",
                        replica((parts, from, request, onReply) ->
                                parts.real()
                                        .handle(
                                                from,
                                                request instanceof Request.Write w
                                                        ? new Request.Write(
                                                                w.key(), w.cell(), w.cause(), null)
                                                        : request,
                                                onReply))));
        all.add(
                new Mutant(
                        "a hint is deleted before its target has acknowledged it",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (isDelivery(request)) {
                                onReplySoon(real, to, onReply);
                            } else {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
        all.add(
                new Mutant(
                        "a hint whose delivery failed counts as delivered",
                        replies((request, reply) ->
                                isDelivery(request)
                                                && (reply instanceof Reply.Failed
                                                        || reply instanceof Reply.Refused)
                                        ? new Reply.Written()
                                        : reply)));
        all.add(
                new Mutant(
                        "a hint is kept for the wrong node",
                        replica((parts, from, request, onReply) ->
                                parts.real()
                                        .handle(
                                                from,
                                                isHint(request)
                                                        ? misdirected(
                                                                parts, (Request.Write) request)
                                                        : request,
                                                onReply))));
        all.add(
                new Mutant(
                        "hints are never delivered",
                        sending((real, to, request, priority, timeout, onReply) -> {
                            if (isDelivery(request)) {
                                real.send(
                                        to,
                                        new Request.Ping(0),
                                        priority,
                                        timeout,
                                        r ->
                                                onReply.accept(
                                                        new Reply.Failed(
                                                                Reply.Failure.TIMEOUT, "mutant")));
                            } else {
                                real.send(to, request, priority, timeout, onReply);
                            }
                        })));
        all.add(
                new Mutant(
                        "hints are forgotten at a restart",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public List<String> list(String directory) throws IOException {
                                        return directory.equals("hints")
                                                ? List.of()
                                                : super.list(directory);
                                    }
                                })));
        all.add(
                new Mutant(
                        "hints of a backup that is older than the grace are delivered",
                        assembly(CheckingNoHints::new),
                        FaultKind.OLD_BACKUP));
        all.add(
                new Mutant(
                        "hints do not use the reserve of a full disk",
                        disk(real -> new WithoutReserve(real, "hints/")),
                        FaultKind.FILLED_BY_HINTS));
        all.add(
                new Mutant(
                        "hints for a node that was removed from nodes.json are thrown away",
                        assembly((options, environment) ->
                                new SimNodeFactory.Production(
                                        options,
                                        withDisk(
                                                environment,
                                                new WithoutStrangers(
                                                        environment.disk(),
                                                        SimCluster.ring(options.cluster())))))));
    }

    /**
     * A node that does not check its hints when it catches up, and so delivers hints whose values
     * may have been deleted.
     */
    private static final class CheckingNoHints extends SimNodeFactory.Production {

        CheckingNoHints(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        public CatchUpManager catchUpManager(
                NodeContext nodeContext,
                WalStore store,
                PurgeHorizon horizon,
                MerkleTree tree,
                HintManager hints) {
            return new AssembledCatchUpManager(nodeContext, store, horizon, tree, List::of);
        }
    }

    /** A disk that hides the hints for nodes that are not on the ring. */
    private static final class WithoutStrangers extends ForwardingDisk {

        private final Ring ring;

        WithoutStrangers(Disk real, Ring ring) {
            super(real);
            this.ring = ring;
        }

        @Override
        public List<String> list(String directory) throws IOException {
            return super.list(directory).stream()
                    .filter(name ->
                            !directory.equals("hints") || ring.nodes().contains(new NodeId(name)))
                    .toList();
        }
    }

    private static Request misdirected(MutantSeams.Parts parts, Request.Write write) {
        for (NodeId node : parts.ring().nodes()) {
            if (!node.equals(write.hintFor()) && !node.equals(parts.options().self())) {
                return new Request.Write(write.key(), write.cell(), write.cause(), node);
            }
        }
        return write;
    }
}
