package dev.minidynamo.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.version.ExactVersionSource;
import dev.minidynamo.store.version.VersionSource;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The running node uses the {@code @Primary} beans that replace its five parts. */
@SpringBootTest(properties = "management.endpoints.web.exposure.include=beans")
@AutoConfigureMockMvc
@DirtiesContext
class StoreConfigurationTest {

    @TestConfiguration(proxyBeanMethods = false)
    static class Replacements {

        private final NodeAssembly assembly;
        private final EventLoopCaller loop;

        Replacements(NodeAssembly assembly, EventLoop eventLoop) {
            this.assembly = assembly;
            this.loop = new EventLoopCaller(eventLoop, 60_000);
        }

        @Bean
        @Primary
        Ring ringWithAnotherZone(ClusterConfig config) {
            ClusterConfig.Member self = config.nodes().getFirst();
            return new Ring(
                    config.withNodes(
                            List.of(
                                    new ClusterConfig.Member(
                                            self.id(), self.address(), "replaced", null))));
        }

        @Bean(destroyMethod = "")
        @Primary
        WalStore storeWithAValue() {
            WalStore store =
                    loop.await((opened, failed) -> assembly.openStore(opened, failed::accept));
            Version version =
                    new Version(
                            Version.timestampOf(System.currentTimeMillis()), new NodeId("n1"), 1);
            Cell cell =
                    new Cell.Live(
                            version,
                            "planted".getBytes(StandardCharsets.UTF_8),
                            "text/plain",
                            Cell.NEVER);
            Reply _ = loop.await(done -> store.apply(Key.utf8("old"), cell, done));
            return store;
        }

        @Bean(destroyMethod = "")
        @Primary
        HintManager pausedHints(NodeContext nodeContext, WalStore store) {
            HintManager hints =
                    loop.await((opened, failed) ->
                            assembly.openHintManager(nodeContext, store, opened, failed::accept));
            loop.run(() -> hints.setPaused(true));
            return hints;
        }

        @Bean
        @Primary
        AntiEntropyScheduler disabledAntiEntropy(
                NodeContext nodeContext, WalStore store, MerkleTree tree, CatchUpManager catchUp) {
            AntiEntropyScheduler antiEntropy =
                    loop.call(
                            () -> assembly.antiEntropyScheduler(nodeContext, store, tree, catchUp));
            loop.run(() -> antiEntropy.setEnabled(false));
            return antiEntropy;
        }

        @Bean
        @Primary
        QuorumCoordinator coordinatorWithAnotherWriter(
                NodeContext nodeContext, Clock clock, WalStore store) {
            VersionSource versions = new ExactVersionSource(new NodeId("replaced"), clock);
            return loop.call(() -> assembly.quorumCoordinator(nodeContext, versions));
        }
    }

    @Autowired MockMvcTester mvc;
    @Autowired Node node;

    @Test
    void theRingIsReplaced(ApplicationContext context) {
        assertThat(node.ring()).isSameAs(context.getBean("ringWithAnotherZone"));
        // The zone differs from the configured one, so the node changes its ring once.
        await().untilAsserted(() ->
                assertThat(mvc.get().uri("/debug/ring"))
                        .bodyJson()
                        .extractingPath("$.epoch")
                        .isEqualTo(1));
    }

    @Test
    void theStoreIsReplaced() {
        await().untilAsserted(
                        () -> assertThat(mvc.get().uri("/kv/old")).hasBodyTextEqualTo("planted"));
    }

    @Test
    void theHintManagerIsReplaced() {
        assertThat(mvc.get().uri("/debug/hints"))
                .bodyJson()
                .extractingPath("$.paused")
                .isEqualTo(true);
    }

    @Test
    void theAntiEntropySchedulerIsReplaced() {
        assertThat(mvc.get().uri("/debug/ae"))
                .bodyJson()
                .extractingPath("$.enabled")
                .isEqualTo(false);
    }

    @Test
    void theCoordinatorIsReplaced() {
        assertThat(mvc.put().uri("/kv/new").content("v").exchange().getResponse().getHeader("ETag"))
                .contains("replaced");
    }

    @Test
    void theReplacedPartsAreNotCreated(ConfigurableApplicationContext context) {
        assertThat(
                        List.of(
                                "ring",
                                "store",
                                "hintManager",
                                "antiEntropyScheduler",
                                "quorumCoordinator"))
                .allMatch(context::containsBean)
                .noneMatch(context.getBeanFactory()::containsSingleton);
    }

    @Test
    void actuatorShowsFromWhichBeansTheNodeIsBuilt() {
        assertThat(mvc.get().uri("/actuator/beans"))
                .bodyJson()
                .extractingPath("$..beans.nodeContext.dependencies[*]")
                .asArray()
                .contains("ringWithAnotherZone");
        assertThat(mvc.get().uri("/actuator/beans"))
                .bodyJson()
                .extractingPath("$..beans.node.dependencies[*]")
                .asArray()
                .contains(
                        "nodeContext",
                        "storeWithAValue",
                        "pausedHints",
                        "disabledAntiEntropy",
                        "coordinatorWithAnotherWriter");
    }
}
