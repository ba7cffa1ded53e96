package dev.minidynamo.server;

import dev.minidynamo.cli.servers.NodeApplication;
import dev.minidynamo.cli.servers.NodeTestSetup;
import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.store.ring.Ring;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * The application that Spring finds for tests in the package {@code server} and below. A
 * {@code @SpringBootTest} gets a cluster of one node with an empty folder. A {@code @WebMvcTest}
 * gets its controller, an event loop, and no store.
 *
 * <p>{@link NodeApplication} is scanned rather than imported, so that a slice leaves it out.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ComponentScan(
        excludeFilters = @Filter(type = FilterType.CUSTOM, classes = TypeExcludeFilter.class))
@ComponentScan(
        basePackageClasses = NodeApplication.class,
        resourcePattern = "NodeApplication.class",
        excludeFilters = @Filter(type = FilterType.CUSTOM, classes = TypeExcludeFilter.class))
class NodeTestApplication {

    /** Sets defaults before the node reads its settings. The properties of a test override them. */
    @Bean
    static BeanDefinitionRegistryPostProcessor singleNode(ConfigurableEnvironment environment)
            throws IOException {
        Path folder =
                Files.createTempDirectory(
                        Files.createDirectories(Path.of("target", "test-nodes")), "node");
        String json =
                """
                {"nodes": [{"id": "n1", "addr": "%s"}], "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """;
        String address = TestNode.cluster(1).nodes().getFirst().address();
        Path config = Files.writeString(folder.resolve("nodes.json"), json.formatted(address));
        Map<String, Object> defaults =
                Map.of(
                        "dynamo.id",
                        "n1",
                        "dynamo.config",
                        config.toString(),
                        "dynamo.data-dir",
                        folder.resolve("data").toString());
        return _ -> {
            MutablePropertySources sources = environment.getPropertySources();
            // A node refuses the system properties of other tests, such as dynamo.seed.
            sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
            sources.addLast(new MapPropertySource("singleNode", defaults));
        };
    }

    @Bean
    @ConditionalOnBean(NodeApplication.class)
    static BeanFactoryPostProcessor setupWithoutCommand(ConfigurableApplicationContext context) {
        return _ -> NodeTestSetup.initialize(context);
    }

    // ---- what the web layer needs in a slice

    @Bean
    @ConditionalOnMissingBean(NodeApplication.class)
    EventLoop sliceLoop() {
        return new EventLoop("slice", Throwable::printStackTrace).start();
    }

    @Bean
    @ConditionalOnMissingBean(NodeApplication.class)
    ApiOptions sliceOptions() {
        return TestNode.OPTIONS;
    }

    @Bean
    @ConditionalOnMissingBean(NodeApplication.class)
    LocalNodeRingView sliceRingView() {
        ClusterConfig config = TestNode.cluster(1);
        return new LocalNodeRingView(
                config.ids().getFirst(),
                new Ring(config),
                Set::of,
                () -> config,
                () -> ContextCodec.DEFAULT,
                System::currentTimeMillis,
                () -> false);
    }
}
