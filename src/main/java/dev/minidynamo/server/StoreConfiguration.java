package dev.minidynamo.server;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The five parts of the store, in the order in which a request meets them. For example, a client
 * sends {@code PUT /kv/hello} to n1:
 *
 * <ol>
 *   <li>{@code KeyController} receives the request, and {@code KeyService} calls the {@link
 *       QuorumCoordinator}.
 *   <li>The {@link Ring} says which nodes store the key, for example n2, n3 and n1.
 *   <li>The coordinator sends the value to these nodes. On each of them, {@code
 *       ReplicationController} receives it, and the {@link WalStore} writes it to the log on disk.
 *   <li>If n3 does not answer, another node stores the value too. Its {@link HintManager} delivers
 *       it to n3 later.
 *   <li>When W nodes have stored the value, the client gets its answer.
 *   <li>The {@link AntiEntropyScheduler} compares the nodes in the background, and repairs what is
 *       still missing.
 * </ol>
 *
 * <p>{@link NodeConfiguration} creates the node that contains these parts.
 */
@Configuration(proxyBeanMethods = false)
class StoreConfiguration {

    /** Carries out reads and writes on the replicas of a key (Dynamo §4.5). */
    @Bean
    QuorumCoordinator quorumCoordinator(Node node) {
        return node.coordinator();
    }

    /** Maps each key to the nodes that store it, by consistent hashing (Dynamo §4.2 and §4.3). */
    @Bean
    Ring ring(Node node) {
        return node.ring();
    }

    /** Stores this node's copies in a write-ahead log. The node closes it. */
    @Bean(destroyMethod = "")
    WalStore store(Node node) {
        return node.store();
    }

    /** Keeps writes for nodes that did not answer, and delivers them later (Dynamo §4.6). */
    @Bean(destroyMethod = "")
    HintManager hintManager(Node node) {
        return node.hints();
    }

    /** Compares this node's copies with those of other nodes, by Merkle trees (Dynamo §4.7). */
    @Bean
    AntiEntropyScheduler antiEntropyScheduler(Node node) {
        return node.antiEntropy();
    }
}
