package dev.minidynamo.store;

import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.coordinator.CoordinatorPorts;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.RingGossip;
import dev.minidynamo.store.merkle.RepairStoreAndPeerAccess;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.replica.Replica;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.TombstoneReaper;
import dev.minidynamo.store.version.HybridLogicalClock;
import dev.minidynamo.store.version.VersionSource;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds a node from its parts, in the same way in production and in the simulator.
 *
 * <p>Lessons that disable a part, and the bugs that are planted to test the simulator, override the
 * protected methods. All methods are called on the event loop.
 */
public class NodeAssembly {

    private final NodeOptions options;
    private final NodeEnvironment ports;

    public NodeAssembly(NodeOptions options, NodeEnvironment ports) {
        this.options = options;
        this.ports = ports;
    }

    /** Opens the files and builds the node, but does not start it. */
    public final void assemble(Consumer<Node> assembled, Consumer<IOException> failed) {
        Ring ring =
                new Ring(
                        ring(
                                RingGossip.lastRing(
                                        ports.disk(), options.store(), options.cluster())));
        LocalOrRemoteTransport transport = new LocalOrRemoteTransport(options.self(), ports, ring);
        WalStore.open(
                ports,
                options.store(),
                store -> {
                    RepairStoreAndPeerAccess own = ownNode(ring, transport, store);
                    HintManager.open(
                            own,
                            options.hints(),
                            hints -> assembled.accept(build(transport, own, hints)),
                            failed);
                },
                failed);
    }

    private RepairStoreAndPeerAccess ownNode(
            Ring ring, LocalOrRemoteTransport transport, WalStore store) {
        FailureDetector failureDetector =
                new FailureDetector(
                        options.self(), ring.nodes(), ports.clock(), ports.scheduler(), transport);
        store.expireBy(failureDetector::clusterMillis);
        return new RepairStoreAndPeerAccess(
                options.self(),
                ring,
                store,
                ports,
                transport,
                failureDetector,
                options.antiEntropy(),
                options.coordinator().siblingLimits());
    }

    private Node build(
            LocalOrRemoteTransport transport, RepairStoreAndPeerAccess own, HintManager hints) {
        WalStore store = own.store();
        HybridLogicalClock hlc = hybridClock(store);
        TimestampGuard bound = new TimestampGuard(own, hlc, options.coordinator().maxDriftMillis());
        AntiEntropyScheduler antiEntropy = antiEntropy(own, hints);
        RingGossip rings = new RingGossip(options.cluster(), this::ring, own, hints, antiEntropy);
        Node node =
                new Node(
                        options,
                        ports,
                        transport,
                        rings,
                        own.ring(),
                        hlc,
                        bound,
                        store,
                        hints,
                        own.failureDetector(),
                        antiEntropy,
                        new TombstoneReaper(own, hints::holdsOlderThan),
                        new Replica(
                                store,
                                hints,
                                antiEntropy::mayAnswer,
                                mayAnswer(antiEntropy),
                                bound,
                                own.siblingLimits()),
                        new LargeReadLimit(
                                ports.scheduler(), options.coordinator().maxLargeReadBytes()),
                        coordinator(own, bound),
                        new NodeEventLog(ports),
                        ports.clock().wallMillis());
        RequestHandler handler = handler(node::handle, store, hints);
        transport.connect(
                new LocalOrRemoteTransport.Parts(
                        handler, own.failureDetector(), rings, store.horizon()));
        return node;
    }

    private QuorumCoordinator coordinator(
            RepairStoreAndPeerAccess own, VersionSource versionSource) {
        CoordinatorPorts coordinatorPorts =
                new CoordinatorPorts(
                        own.clock(),
                        own.scheduler(),
                        own.transport(),
                        own.failureDetector(),
                        versionSource,
                        ports.random());
        QuorumCoordinator real =
                new QuorumCoordinator(
                        own.self(), own.ring(), coordinatorPorts, options.coordinator());
        return coordinator(real, coordinatorPorts);
    }

    // ---- overridden by subclasses

    protected Ring ring(Membership members) {
        return new Ring(members);
    }

    /**
     * Returns the hybrid clock. Its floor is the highest timestamp that this node may have given
     * out before its restart.
     */
    protected HybridLogicalClock hybridClock(WalStore store) {
        return new HybridLogicalClock(ports.clock(), store.hlcFloor());
    }

    protected AntiEntropyScheduler antiEntropy(RepairStoreAndPeerAccess own, HintManager hints) {
        return new AntiEntropyScheduler(own, hints::all);
    }

    /** Returns the function that decides whether this node may answer for one of its keys. */
    protected Function<Key, ReadEligibility> mayAnswer(AntiEntropyScheduler antiEntropy) {
        return antiEntropy::mayAnswer;
    }

    protected RequestHandler handler(RequestHandler real, WalStore store, HintManager hints) {
        return real;
    }

    /** Returns the coordinator of requests; a subclass may replace the given one. */
    protected QuorumCoordinator coordinator(QuorumCoordinator real, CoordinatorPorts ports) {
        return real;
    }
}
