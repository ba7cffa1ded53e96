package dev.minidynamo.app.node;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.server.NodeApplication;
import dev.minidynamo.server.TestNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Prepares a {@link NodeApplication} that a Spring Boot test starts instead of the command. */
public final class NodeTestSetup {

    private static final String PORT = "server.port";

    private NodeTestSetup() {}

    /**
     * Runs the setup of the command, but keeps {@code server.port=0}, with which a test asks for
     * any free port. The command refuses this value, because no other node would know the port.
     */
    public static void initialize(ConfigurableApplicationContext context) {
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        // A node refuses the system properties of other tests, such as dynamo.seed.
        sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        sources.addLast(new MapPropertySource("singleNode", singleNode()));
        new AnnotatedBeanDefinitionReader((GenericApplicationContext) context)
                .register(NodeProgram.Beans.class);
        NodeProgram program = new NodeProgram(new CommandLineFlags(Map.of(), List.of()));
        if (!"0".equals(context.getEnvironment().getProperty(PORT))) {
            program.initialize((GenericApplicationContext) context);
            return;
        }
        sources.addFirst(new MapPropertySource("randomPort", Map.of(PORT, "")));
        program.initialize((GenericApplicationContext) context);
        sources.addFirst(new MapPropertySource("randomPort", Map.of(PORT, 0)));
    }

    /** Starts a node with these arguments. */
    public static ConfigurableApplicationContext run(String... arguments) {
        return new SpringApplicationBuilder(NodeApplication.class)
                .initializers(NodeTestSetup::initialize)
                .run(arguments);
    }

    /** Returns the settings of a cluster of one node. The properties of a test override them. */
    private static Map<String, Object> singleNode() {
        String json =
                """
                {"nodes": [{"id": "n1", "addr": "%s"}], "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """;
        String address = TestNode.cluster(1).nodes().getFirst().address();
        try {
            Path folder =
                    Files.createTempDirectory(
                            Files.createDirectories(Path.of("target", "test-nodes")), "node");
            Path config = Files.writeString(folder.resolve("nodes.json"), json.formatted(address));
            return Map.of(
                    "dynamo.id",
                    "n1",
                    "dynamo.config",
                    config.toString(),
                    "dynamo.data-dir",
                    folder.resolve("data").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
