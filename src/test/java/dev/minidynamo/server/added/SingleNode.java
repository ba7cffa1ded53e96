package dev.minidynamo.server.added;

import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.DynamicPropertyRegistry;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/** The settings of a cluster of one node, for a Spring Boot test. */
final class SingleNode implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** Hides the system properties of other tests, which a node refuses as unknown settings. */
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        context.getEnvironment()
                .getPropertySources()
                .remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
    }

    static void configure(DynamicPropertyRegistry properties, Path folder) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        String json =
                """
                {"nodes": [{"id": "n1", "addr": "127.0.0.1:%d"}], "vnodes": 8, "n": 1, "r": 1, "w": 1}
                """;
        Path config = Files.writeString(folder.resolve("nodes.json"), json.formatted(port));
        properties.add("dynamo.id", () -> "n1");
        properties.add("dynamo.config", config::toString);
        properties.add("dynamo.data-dir", () -> folder.resolve("data").toString());
    }
}
