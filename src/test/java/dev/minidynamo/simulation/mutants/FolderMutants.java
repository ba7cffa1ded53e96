package dev.minidynamo.simulation.mutants;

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
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.io.IOException;
import java.util.List;

/** Bugs that show when operators replace or delete folders. */
final class FolderMutants {

    private FolderMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "a node drops its old values on the word of one member",
                        MutantSeams.assembly(BelievingAnyMember::new),
                        FaultKind.FORKED_FOLDER));
        all.add(
                new Mutant(
                        "a node whose folder is deleted goes on in silence",
                        MutantSeams.ports(FolderMutants::neverEnding),
                        FaultKind.FOLDER_DELETED));
        all.add(
                new Mutant(
                        "a node drops its old values without setting them aside",
                        MutantSeams.disk(FolderMutants::keepingNothing),
                        PlanQueries::mayMislead));
    }

    private static Disk keepingNothing(Disk disk) {
        return new ForwardingDisk(disk) {
            @Override
            public void rename(String from, String to) throws IOException {
                if (to.startsWith(SetAsideFolder.NAME)) {
                    real.delete(from);
                } else {
                    real.rename(from, to);
                }
            }
        };
    }

    private static NodeEnvironment neverEnding(NodeEnvironment p) {
        return new NodeEnvironment(
                p.clock(),
                p.scheduler(),
                p.disk(),
                p.logWorker(),
                p.hintWorker(),
                p.backgroundWorker(),
                p.readWorker(),
                p.random(),
                p.remote(),
                _ -> {},
                p.progress());
    }

    private static final class BelievingAnyMember extends SimNodeFactory.Production {

        BelievingAnyMember(NodeOptions options, NodeEnvironment environment) {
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
                public void observeHorizon(NodeId member, Horizon reported) {
                    super.observeHorizon(member, reported);
                    horizon.believe();
                }
            };
        }
    }
}
