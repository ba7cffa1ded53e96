package dev.minidynamo.server;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.LocalOrRemoteTransport;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.TimestampGuard;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.extensions.Extensions;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * The parts of the store. The parameters of each method are the parts that it needs.
 *
 * <p>For example, a client sends {@code PUT /kv/hello} to n1:
 *
 * <ol>
 *   <li>{@code KeyController} receives the request, and {@code KeyService} calls the {@link
 *       QuorumCoordinator}.
 *   <li>The {@link Ring} says which nodes own the key, for example n2, n3 and n1.
 *   <li>The coordinator sends the value to these nodes. On each of them, {@code NodeRequestHandler}
 *       and {@code Replica} pass it to the {@link WalStore}, which writes it to the log on disk.
 *   <li>If n3 does not answer, the {@link HintManager} of another node keeps the value as a hint,
 *       and delivers it to n3 later.
 *   <li>When W nodes have stored the value, the client gets its answer.
 *   <li>The {@link AntiEntropyScheduler} compares the nodes in the background, and repairs what is
 *       still missing.
 * </ol>
 *
 * <p>The parts are plain Java, so that the simulator can run them too; {@link NodeAssembly} has a
 * factory for each. They are used on one thread, the event loop, and are created there.
 *
 * <p>A {@code @Primary} bean replaces a part. The beans are lazy, so that a replaced part is not
 * created, and opens no files.
 */
@Lazy
@Configuration(proxyBeanMethods = false)
class StoreConfiguration {

    private final NodeAssembly assembly;
    private final EventLoopCaller loop;

    StoreConfiguration(NodeAssembly assembly, EventLoop eventLoop) {
        this.assembly = assembly;
        this.loop = new EventLoopCaller(eventLoop, Long.MAX_VALUE);
    }

    /** Maps each key to the nodes that store it, by consistent hashing (Dynamo §4.2 and §4.3). */
    @Bean
    Ring ring() {
        return loop.call(assembly::ring);
    }

    /** Stores this node's copies in a write-ahead log. The node, not Spring, closes the store. */
    @Bean(destroyMethod = "")
    WalStore store() {
        return loop.await((opened, failed) -> assembly.openStore(opened, failed::accept));
    }

    /**
     * Keeps writes for nodes that did not answer, and delivers them later (Dynamo §4.6). A hint
     * that cannot be delivered moves to the store. The node, not Spring, closes the hint manager.
     */
    @Bean(destroyMethod = "")
    HintManager hintManager(NodeContext nodeContext, WalStore store) {
        return loop.await((opened, failed) ->
                assembly.openHintManager(nodeContext, store, opened, failed::accept));
    }

    /** Compares this node's copies with those of other nodes, by Merkle trees (Dynamo §4.7). */
    @Bean
    AntiEntropyScheduler antiEntropyScheduler(
            NodeContext nodeContext,
            WalStore store,
            MerkleTree merkleTree,
            CatchUpManager catchUpManager) {
        return loop.call(() ->
                assembly.antiEntropyScheduler(nodeContext, store, merkleTree, catchUpManager));
    }

    /**
     * Carries out reads and writes on the replicas of a key (Dynamo §4.5). The coordinator sends
     * all its requests through the transport, even the requests to its own node's store and hint
     * manager.
     */
    @Bean
    QuorumCoordinator quorumCoordinator(NodeContext nodeContext, TimestampGuard timestampGuard) {
        return loop.call(() -> assembly.quorumCoordinator(nodeContext, timestampGuard));
    }

    /** Starts and stops the parts, and holds the handler that passes requests to them. */
    @Bean
    Node node(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            HintManager hintManager,
            CatchUpManager catchUpManager,
            AntiEntropyScheduler antiEntropyScheduler,
            QuorumCoordinator quorumCoordinator,
            LocalOrRemoteTransport transport,
            TimestampGuard timestampGuard) {
        return loop.call(() ->
                assembly.node(
                        nodeContext,
                        store,
                        horizon,
                        hintManager,
                        catchUpManager,
                        antiEntropyScheduler,
                        quorumCoordinator,
                        transport,
                        timestampGuard));
    }

    /** Adds conditional writes, lists, batches and long polling, which the paper does not have. */
    @Bean
    Extensions extensions(Node node) {
        return node.extensions();
    }

    // ---- what the five parts share

    /** Carries the node's id, its ring, clock, scheduler, transport and failure detector. */
    @Bean
    NodeContext nodeContext(
            Ring ring, LocalOrRemoteTransport transport, FailureDetector failureDetector) {
        return assembly.nodeContext(ring, transport, failureDetector);
    }

    /** Sends a request to any node of the ring: to a peer by HTTP, to this node by a call. */
    @Bean
    LocalOrRemoteTransport localOrRemoteTransport(Ring ring) {
        return loop.call(() -> assembly.transport(ring));
    }

    /** Knows from heartbeats which peers are up, and what their clocks say (Dynamo §4.8.3). */
    @Bean
    FailureDetector failureDetector(Ring ring, LocalOrRemoteTransport transport) {
        return loop.call(() -> assembly.failureDetector(ring, transport));
    }

    /** Holds hashes of the store's keys, by which two nodes find their differences. */
    @Bean
    MerkleTree merkleTree(Ring ring, WalStore store) {
        return loop.call(() -> assembly.merkleTree(ring, store));
    }

    /** Knows up to which time the members agree that tombstones may be removed. */
    @Bean
    PurgeHorizon purgeHorizon(WalStore store) {
        return loop.call(() -> assembly.purgeHorizon(store));
    }

    /**
     * Says whether this node may answer a read, and fetches what it lacks after a lost disk or a
     * change of the ring. After a long absence, it drops outdated values from the store and the
     * hints.
     */
    @Bean
    CatchUpManager catchUpManager(
            NodeContext nodeContext,
            WalStore store,
            PurgeHorizon horizon,
            MerkleTree merkleTree,
            HintManager hintManager) {
        return loop.call(() ->
                assembly.catchUpManager(nodeContext, store, horizon, merkleTree, hintManager));
    }

    /**
     * Assigns the versions of writes. It keeps an upper bound for their timestamps on disk, so that
     * timestamps do not go back when the node restarts.
     */
    @Bean
    TimestampGuard timestampGuard(NodeContext nodeContext, WalStore store) {
        return loop.call(() -> assembly.timestampGuard(nodeContext, store));
    }
}
